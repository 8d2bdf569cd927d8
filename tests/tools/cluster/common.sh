# Shared setup: a small sharded study, a temporary folder and the final comparison.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
murmuration="node $root/src/node/tools/cli.mjs murmuration"
shards=8
study="study how-many --vary agents=2,4,8 --metric stepsRight,turns --seeds 40"
folder=$(mktemp -d -t murmuration-cluster-XXXXXX)
chmod 755 "$folder"
servers=()
# Stops the servers that this script started and removes its folder.
finish() {
  for server in "${servers[@]}"; do kill "$server" && wait "$server" || true; done 2>/dev/null
  cd / && rm -rf "$folder"
}
trap finish EXIT
cd "$folder"
$murmuration --version >/dev/null

# Merges the shards and compares them with an unsharded run.
compare() {
  $murmuration merge part-*.csv --out merged.csv
  $murmuration $study --out whole.csv >/dev/null
  $murmuration merge whole.csv --out in-one-piece.csv >/dev/null
  cmp merged.csv in-one-piece.csv && echo "Identical to the unsharded run."
}
