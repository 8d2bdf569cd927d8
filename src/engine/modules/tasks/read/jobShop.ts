import type { Resumable } from '../../../contract/resumable.ts';
import { forEachLine } from '../../../parsing/lines.ts';
import { CachedParser } from '../../../parsing/reader.ts';

/** One step of a job, which occupies a machine for a duration. */
export interface Operation {
  machine: number;
  duration: number;
}

/**
 * A job-shop instance. Each job is a sequence of operations, and each machine runs one operation at a time
 * without preemption.
 */
export interface JobShop {
  machines: number;
  jobs: readonly (readonly Operation[])[];
}

/**
 * Reads the standard text format: a line with the numbers of jobs and machines, then one line per job with
 * pairs of machine (from 0) and duration. Lines that start with # are comments. Throws a RangeError that
 * names the line, the field and what was expected.
 */
export function* readJobShop(text: string): Resumable<JobShop> {
  const lines: { content: string; line: number }[] = [];
  yield* forEachLine(text, /\n/, (raw, line) => {
    const content = raw.trim();
    if (content !== '' && !content.startsWith('#')) lines.push({ content, line });
  });
  if (lines.length === 0)
    throw new RangeError('job shop: line 1: nothing; expected the numbers of jobs and machines');
  const [sizeLine, ...jobLines] = lines;
  const { jobCount, machines } = readSizes(sizeLine.content.split(/\s+/), sizeLine.line);
  if (jobLines.length !== jobCount) {
    // The error points at the last job that was expected, or at the end of a file with too few.
    const lastLine = lines[Math.min(jobLines.length, jobCount)].line;
    throw new RangeError(
      `job shop: line ${lastLine}: ${jobLines.length} jobs in the file; expected ${jobCount} (is it truncated?)`,
    );
  }
  const jobs: Operation[][] = [];
  for (const { content, line } of jobLines) {
    jobs.push(readJob(content.split(/\s+/), line, machines));
    yield;
  }
  return { machines, jobs };
}

/** Parses the instance that a user supplies, and caches the result. */
export const givenShops = new CachedParser(readJobShop);

function readSizes(fields: readonly string[], line: number): { jobCount: number; machines: number } {
  if (fields.length !== 2)
    throw new RangeError(`job shop: line ${line}: ${fields.length} numbers; expected jobs and machines`);
  return {
    jobCount: parseInteger(fields[0], line, 'jobs', 1, 10_000),
    machines: parseInteger(fields[1], line, 'machines', 1, 10_000),
  };
}

function readJob(fields: readonly string[], line: number, machines: number): Operation[] {
  if (fields.length !== 2 * machines)
    throw new RangeError(
      `job shop: line ${line}: ${fields.length} numbers; expected ${2 * machines}, a machine and a duration for each operation`,
    );
  const operations: Operation[] = [];
  for (let i = 0; i < machines; i++)
    operations.push({
      machine: parseInteger(fields[2 * i], line, `machine of operation ${i + 1}`, 0, machines - 1),
      duration: parseInteger(fields[2 * i + 1], line, `duration of operation ${i + 1}`, 0, 1e9),
    });
  return operations;
}

function parseInteger(token: string, line: number, field: string, min: number, max: number): number {
  const value = Number(token);
  if (token === '' || !Number.isInteger(value) || value < min || value > max)
    throw new RangeError(
      `job shop: line ${line}: ${field}: ${token}; expected a whole number from ${min} to ${max}`,
    );
  return value;
}
