#!/usr/bin/env bash
# GNU parallel on other machines over ssh. Here the other machine is this one: apt-get install parallel openssh-server rsync
source "$(dirname "$0")/common.sh"

# An ssh server of our own on the loopback, with a key that lives as long as this script.
port=${PORT:-2222}
mkdir keys
ssh-keygen -q -t ed25519 -N '' -f keys/host
ssh-keygen -q -t ed25519 -N '' -f keys/user
chmod 700 keys
mkdir -p /run/sshd
/usr/sbin/sshd -D -o Port="$port" -o ListenAddress=127.0.0.1 -o HostKey="$folder/keys/host" -o PidFile=none -o StrictModes=no \
  -o AuthorizedKeysFile="$folder/keys/user.pub" -o PasswordAuthentication=no -o PermitRootLogin=prohibit-password -f /dev/null &
servers+=($!)
sleep 1

# One login for each machine, each in a folder of its own there; the tables come back.
machine="ssh -p $port -i $folder/keys/user -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR 127.0.0.1"
seq $shards | parallel --will-cite --sshlogin "2/$machine" --retries 3 --workdir ... --return part-{}.csv --cleanup \
  "$murmuration $study --threads 1 --shard {}/$shards --out part-{}.csv"
compare
