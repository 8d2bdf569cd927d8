import { HONEST } from '../../../src/engine/contract/host.ts';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { World } from '../../../src/engine/kernel/world.ts';
import { mutants } from '../swarm/mutants/index.ts';
import type { Profile } from '../swarm/profile.ts';
import { profiles } from '../swarm/profiles.ts';
import { randomScenario } from '../swarm/randomScenario.ts';
import { shrink } from '../swarm/shrink.ts';
import { parseProgress, type ProgressByProtocol } from '../swarm/sweepProgress.ts';
import { runTrial, type Trial } from '../swarm/trial.ts';
import { checkLinearizability } from '../../helpers/linearizability.ts';

const HELP = `Runs random scenarios with crashes, restarts, lost writes, partitions, loss, duplication, reordering, clock skew and Byzantine agents; safety is checked after every event.
  --seeds N         seeds per protocol (default 1000)
  --from N          first seed (default 1)
  --protocol ID     test only this protocol
  --mutants         run deliberately broken protocols instead; each must be caught
  --beyond          use f + 1 Byzantine agents; a violation must be found
  --state FILE      save progress and failing seeds every 100 seeds, and resume from this file
Exits 1 on a violation or a stall (with --mutants or --beyond: on a failure to find one).`;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1000' },
    from: { type: 'string', default: '1' },
    protocol: { type: 'string' },
    mutants: { type: 'boolean', default: false },
    beyond: { type: 'boolean', default: false },
    state: { type: 'string' },
    help: { type: 'boolean' },
  },
});

/** Checks linearizability if the protocol guarantees it and no agent is Byzantine. */
const finalCheck =
  ({ progressMetric }: Profile) =>
  (world: World): string | null =>
    progressMetric === undefined || world.byzantine.some((behaviour) => behaviour !== HONEST)
      ? null
      : checkLinearizability(world);

function loadProgress(path: string | undefined): ProgressByProtocol {
  if (path === undefined || !existsSync(path)) return {};
  try {
    return parseProgress(readFileSync(path, 'utf8'));
  } catch (error) {
    console.error(`swarm: --state ${path}: ${(error as Error).message}`);
    process.exit(2);
  }
}

const seeds = Number(values.seeds);
const from = Number(values.from);

function reportFailure(profile: Profile, trial: Trial): void {
  const stillFails = (candidate: Record<string, unknown>) => {
    const retrial = runTrial(profile, candidate, undefined, finalCheck(profile));
    return trial.violation === null ? retrial.stalled : retrial.violation !== null;
  };
  const minimal = shrink(trial.scenario, stillFails);
  console.log(
    `\n${profile.protocol}: seed ${trial.seed}: ${trial.violation?.text ?? 'no progress after the faults had stopped'}`,
  );
  console.log(`  ${JSON.stringify(minimal)}`);
}

function sweep(profile: Profile, saved: ProgressByProtocol): number {
  const faultCounts = new Map<string, number>();
  const progress = (saved[profile.protocol] ??= { next: from, bad: [] });
  const earlierFailures = progress.bad.length;
  if (earlierFailures > 0)
    console.log(`${profile.protocol}: failed before at seed ${progress.bad.join(', ')}`);
  const first = Math.max(from, progress.next);
  let failures = 0;
  let events = 0;
  const startedAt = performance.now();
  for (let seed = first; seed < from + seeds; seed++) {
    const trial = runTrial(profile, randomScenario(profile, seed), undefined, finalCheck(profile));
    events += trial.events;
    for (const kind of trial.injectedFaults) faultCounts.set(kind, (faultCounts.get(kind) ?? 0) + 1);
    if (trial.violation !== null || trial.stalled) {
      failures += 1;
      progress.bad.push(seed);
      if (failures <= 3) reportFailure(profile, trial);
    }
    progress.next = seed + 1;
    if (values.state && (seed % 100 === 0 || seed === from + seeds - 1))
      writeFileSync(values.state, JSON.stringify(saved));
  }
  const seedsRun = Math.max(0, from + seeds - first);
  const seconds = (performance.now() - startedAt) / 1000;
  const faultRates = [...faultCounts]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([kind, count]) => `${kind} ${Math.round((100 * count) / seedsRun)}%`);
  // With no violation in N runs, the rate is below 3/N with 95 % confidence (rule of three).
  const bound =
    failures === 0 && seedsRun > 0
      ? ` (failure rate below ${(3 / seedsRun).toExponential(1)} with 95% confidence)`
      : '';
  console.log(
    `${profile.protocol.padEnd(14)} ${seedsRun} seeds, ${failures} failed${bound}; ${events} events in ${seconds.toFixed(1)} s; faults injected: ${faultRates.join(', ')}`,
  );
  return earlierFailures + failures;
}

function runMutants(): number {
  let missed = 0;
  for (const mutant of mutants) {
    if (values.protocol !== undefined && mutant.of !== values.protocol) continue;
    const profile = profiles.find(({ protocol }) => protocol === mutant.of);
    if (!profile) continue;
    let seed = from;
    while (
      seed < from + seeds &&
      runTrial(profile, randomScenario(profile, seed), mutant.protocol).violation === null
    )
      seed += 1;
    const found = seed < from + seeds;
    if (!found) missed += 1;
    console.log(
      `${mutant.of.padEnd(14)} ${mutant.id.padEnd(34)} ${found ? `caught at seed ${seed}` : `NOT caught in ${seeds} seeds`}`,
    );
  }
  return missed;
}

function runBeyondBound(chosen: readonly Profile[]): number {
  let missed = 0;
  for (const profile of chosen) {
    if (!profile.agents.some((n) => profile.maxByzantine(n) > 0)) {
      console.log(`${profile.protocol.padEnd(14)} skipped: not Byzantine fault tolerant`);
      continue;
    }
    let seed = from;
    while (seed < from + seeds && runTrial(profile, randomScenario(profile, seed, 1)).violation === null)
      seed += 1;
    const found = seed < from + seeds;
    if (!found) missed += 1;
    console.log(
      `${profile.protocol.padEnd(14)} f + 1 Byzantine agents: ${found ? `violated at seed ${seed}` : `NOT violated in ${seeds} seeds`}`,
    );
  }
  return missed;
}

if (values.help) console.log(HELP);
else {
  const chosen = profiles.filter(
    ({ protocol }) => values.protocol === undefined || values.protocol === protocol,
  );
  if (chosen.length === 0) {
    console.error(
      `swarm: --protocol ${values.protocol}; expected one of ${profiles.map(({ protocol }) => protocol).join(', ')}`,
    );
    process.exit(2);
  }
  const saved = loadProgress(values.state);
  let failures = 0;
  if (values.mutants) failures = runMutants();
  else if (values.beyond) failures = runBeyondBound(chosen);
  else for (const profile of chosen) failures += sweep(profile, saved);
  process.exitCode = failures > 0 ? 1 : 0;
}
