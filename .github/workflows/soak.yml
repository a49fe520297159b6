name: Soak

on:
  schedule:
    - cron: '17 1 * * 6'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - id: list
        run: echo "parts=$(scripts/soak --list | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"

  # Each part gets a machine of its own, since a job may take six hours at most.
  soak:
    needs: list
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      max-parallel: 4
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      # The last version is the default.
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
        if: startsWith(matrix.part, 'trial-')
        with:
          init-shell: none
      # As root, for the reasons in ci.yml.
      - name: Run scripts/soak
        env:
          PART: ${{ matrix.part }}
        run: |
          chmod o+x "$HOME"
          mkdir -p "$HOME/.m2/repository"
          sudo mkdir -p /root/.m2
          sudo ln -sT "$HOME/.m2/repository" /root/.m2/repository
          sudo -H env CI=true "JAVA_HOME=$JAVA_HOME" "JDK17=$JAVA_HOME" "JDK25=$JAVA_HOME_25_X64" "PATH=$PATH" \
            prlimit --nofile=65536 scripts/soak "$PART"
      - name: Give the files back to the runner's account
        if: always()
        run: sudo chown -R "$(id -u):$(id -g)" . "$HOME/.m2"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ${{ matrix.part }}
          if-no-files-found: ignore
          path: |
            **/target/surefire-reports
            **/target/soak
            **/target/*mutants.md
            target/*/*.log
