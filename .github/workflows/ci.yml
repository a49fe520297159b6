name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      # Tests mount small disks and make network namespaces, which takes root. They then run
      # PostgreSQL as nobody, who must be able to reach the checkout.
      - name: Run .ci/run
        run: |
          chmod o+x "$HOME"
          mkdir -p "$HOME/.m2/repository"
          sudo mkdir -p /root/.m2
          sudo ln -sT "$HOME/.m2/repository" /root/.m2/repository
          sudo -H env CI=true "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" prlimit --nofile=65536 .ci/run
      - name: Give the files back to the runner's account
        if: always()
        run: sudo chown -R "$(id -u):$(id -g)" . "$HOME/.m2"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: '**/target/surefire-reports'
