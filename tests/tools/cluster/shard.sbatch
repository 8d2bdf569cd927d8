#!/usr/bin/env bash
#SBATCH --job-name=murmuration
#SBATCH --array=1-8
#SBATCH --cpus-per-task=1
#SBATCH --output=shard-%a.log
# One task per shard. The count is fixed because SLURM_ARRAY_TASK_COUNT shrinks when single indices are resubmitted.
$MURMURATION $STUDY --threads 1 --out "part-$SLURM_ARRAY_TASK_ID.csv" \
  --shard "$SLURM_ARRAY_TASK_ID/8"
