#!/usr/bin/env bash
# GNU parallel on this machine: apt-get install parallel
source "$(dirname "$0")/common.sh"

seq $shards | parallel --will-cite --jobs 2 --retries 3 \
  "$murmuration $study --threads 1 --shard {}/$shards --out part-{}.csv"
compare
