# shellcheck shell=bash disable=SC2154 # $folder is the caller's
# Sourced by scripts that need a real S3 server. Starts SeaweedFS in $folder on loopback addresses, and sets the AWS_* variables for it.
# The caller ends it with stop_seaweedfs.

# Nothing may use the caller's own credentials or server.
unset "${!AWS_@}"
ports=$(scripts/steps/free-ports)
export AWS_ENDPOINT_URL=http://127.0.0.1:$((ports + 1)) AWS_ACCESS_KEY_ID=test-key AWS_SECRET_ACCESS_KEY=test-secret

# s3 PATH [CURL_ARGUMENT...]
s3() {
  curl --silent --show-error --fail --aws-sigv4 aws:amz:us-east-1:s3 --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" \
    -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$AWS_ENDPOINT_URL/$1" "${@:2}"
}

mkdir "$folder/weed"
printf '{"identities": [{"name": "test", "credentials": [{"accessKey": "%s", "secretKey": "%s"}], "actions": ["Admin"]}]}\n' \
  "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" >"$folder/s3.json"
(cd "$folder/weed" && HOME=$folder exec weed server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false \
  -master.peers=none -master.volumeSizeLimitMB=64 -volume.max=20 -volume.minFreeSpace=100MiB \
  -s3 -s3.config="$folder/s3.json" -s3.port.iceberg=0 -s3.localSocket="$folder/s3.sock" -filer.localSocket="$folder/filer.sock" \
  -s3.port=$((ports + 1)) -s3.port.grpc=$((ports + 2)) -master.port=$((ports + 3)) -master.port.grpc=$((ports + 4)) \
  -volume.port=$((ports + 5)) -volume.port.grpc=$((ports + 6)) -filer.port=$((ports + 7)) -filer.port.grpc=$((ports + 8))) \
  >"$folder/weed.log" 2>&1 &
weed=$!

stop_seaweedfs() {
  { kill -KILL "$weed" && wait "$weed"; } 2>/dev/null || true
  # No flag moves these into the folder.
  rm -f /tmp/seaweedfs-{s3-grpc-$((ports + 2)),master-grpc-$((ports + 4)),volume-grpc-$((ports + 6)),filer-grpc-$((ports + 8))}.sock
}
