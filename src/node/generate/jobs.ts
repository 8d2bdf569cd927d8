import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** Brings some generated files up to date. */
export interface Job {
  name: string;
  /** What it reads and what it writes, as JSON data. */
  state(): unknown;
  run(): void | Promise<void>;
}

const stampOf = (job: Job): string => createHash('sha256').update(JSON.stringify(job.state())).digest('hex');

/** Runs the jobs whose state has changed since they last finished in this checkout. */
export async function runOutdated(
  jobs: readonly Job[],
  stampFile = 'node_modules/.cache/generate.json',
): Promise<void> {
  const stamps: Record<string, string> = existsSync(stampFile)
    ? JSON.parse(readFileSync(stampFile, 'utf8'))
    : {};
  mkdirSync(dirname(stampFile), { recursive: true });
  for (const job of jobs) {
    if (stamps[job.name] === stampOf(job)) continue;
    const start = performance.now();
    await job.run();
    stamps[job.name] = stampOf(job);
    writeFileSync(stampFile, JSON.stringify(stamps));
    console.log(`${job.name}: ${((performance.now() - start) / 1000).toFixed(1)} s`);
  }
}
