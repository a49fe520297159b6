#!/bin/sh -e
# Makes the certificates and keys of these tests anew, with OpenSSL 3. They are for tests alone: who
# reads this has their keys. Valid for a century, so that no test fails by the calendar.
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

authority() { # NAME FILE
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -subj "/CN=$1" \
    -keyout "$work/$2.key" -out "$2.pem" 2> /dev/null
}

issue() { # AUTHORITY FILE KEY FROM TO EXTENSIONS
  openssl req -new -key "$3" -subj /CN=troupe -out "$work/csr"
  : > "$work/index"
  printf '%s\n' '[ca]' 'default_ca=a' '[a]' "database=$work/index" "new_certs_dir=$work" \
    'default_md=sha256' 'policy=p' 'x509_extensions=x' 'unique_subject=no' 'rand_serial=yes' \
    '[p]' 'commonName=supplied' '[x]' "$6" > "$work/conf"
  openssl ca -batch -notext -config "$work/conf" -cert "$1.pem" -keyfile "$work/$1.key" \
    -startdate "$4" -enddate "$5" -in "$work/csr" -out "$2.pem" 2> /dev/null
}

authority authority ca
authority "another authority" other-ca
names='subjectAltName=DNS:troupe'

openssl ecparam -name prime256v1 -genkey -out ec-sec1.key # with its parameters before it
openssl pkcs8 -topk8 -nocrypt -in ec-sec1.key -out ec.key
openssl genrsa -traditional -out rsa-pkcs1.key 2048 2> /dev/null
openssl pkcs8 -topk8 -nocrypt -in rsa-pkcs1.key -out rsa.key
openssl genpkey -algorithm ed25519 -out ed25519.key
openssl pkcs8 -topk8 -passout pass:secret -in ec.key -out encrypted.key
openssl rsa -traditional -aes128 -passout pass:secret -in rsa.key -out encrypted-pkcs1.key 2> /dev/null
openssl genpkey -genparam -algorithm dsa -pkeyopt dsa_paramgen_bits:1024 -out "$work/dsa" 2> /dev/null
openssl genpkey -paramfile "$work/dsa" -out dsa.key

for key in ec rsa ed25519; do
  issue ca $key $key.key 20200101000000Z 21200101000000Z "$names"
done
issue ca expired ec.key 20200101000000Z 20200201000000Z "$names"
issue ca future ec.key 21100101000000Z 21200101000000Z "$names"
issue ca servers-only ec.key 20200101000000Z 21200101000000Z extendedKeyUsage=serverAuth
issue other-ca stranger ec.key 20200101000000Z 21200101000000Z "$names"

# An authority in between, whose certificate goes along.
openssl ecparam -name prime256v1 -genkey -noout -out "$work/between.key"
openssl req -new -key "$work/between.key" -subj /CN=between -out "$work/csr"
printf 'basicConstraints=critical,CA:true\n' > "$work/ext"
openssl x509 -req -in "$work/csr" -CA ca.pem -CAkey "$work/ca.key" -days 36500 -extfile "$work/ext" \
  -out between.pem 2> /dev/null
issue between below-between ec.key 20200101000000Z 21200101000000Z "$names"

# The authority's name and key with an earlier end. Nobody checks the signature of a trusted root.
openssl x509 -in ca.pem -CA rsa.pem -CAkey rsa.key -set_serial 1 -days 18250 -out short-ca.pem

# For clients that check the host's name. It is its own authority.
openssl req -new -key ec.key -subj /CN=localhost -out "$work/csr"
sed -i 's/^subjectAltName=.*/subjectAltName=DNS:localhost,IP:127.0.0.1/' "$work/conf"
openssl ca -batch -notext -selfsign -config "$work/conf" -keyfile ec.key \
  -startdate 20200101000000Z -enddate 21200101000000Z -in "$work/csr" -out localhost.pem 2> /dev/null
