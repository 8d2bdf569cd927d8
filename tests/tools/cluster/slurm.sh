#!/usr/bin/env bash
# A Slurm array on this one machine, as root: apt-get install slurm-wlm munge
source "$(dirname "$0")/common.sh"

# A cluster of one node that lives as long as this script.
host=$(hostname -s)
cat >slurm.conf <<CONF
ClusterName=one
SlurmctldHost=$host(127.0.0.1)
SlurmctldPort=16817
SlurmdPort=16818
SlurmUser=root
AuthType=auth/munge
AuthInfo=socket=$folder/munge.socket
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/spool
SlurmctldPidFile=$folder/slurmctld.pid
SlurmdPidFile=$folder/slurmd.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
ReturnToService=2
NodeName=$host NodeAddr=127.0.0.1 CPUs=$(nproc) State=UNKNOWN
PartitionName=all Nodes=$host Default=YES State=UP
CONF
export SLURM_CONF=$folder/slurm.conf
mkdir state spool munge
dd if=/dev/urandom of=munge/key bs=1024 count=1 status=none
chmod 600 munge/key
chmod 755 munge
munged --foreground --force --key-file=munge/key --socket="$folder/munge.socket" --pid-file="$folder/munge/pid" \
  --seed-file="$folder/munge/seed" >munge/log 2>&1 &
servers+=($!)
sleep 1
slurmctld -D >slurmctld.log 2>&1 &
servers+=($!)
slurmd -D >slurmd.log 2>&1 &
servers+=($!)
until sinfo --noheader --format=%T 2>/dev/null | grep -q idle; do sleep 1; done

export MURMURATION=$murmuration STUDY=$study
shard=$root/tests/tools/cluster/shard.sbatch
# Kill the third task while it runs, then resubmit only that index.
sbatch --parsable "$shard" >job
(until [ -s part-3.csv ]; do sleep 0.1; done; scancel --signal=KILL "$(cat job)_3") &
for try in 1 2 3; do
  while squeue --noheader | grep -q .; do sleep 1; done
  $murmuration merge part-*.csv --out merged.csv && break
  echo "Resubmitting shard 3."
  sbatch --array=3 "$shard"
done
compare
