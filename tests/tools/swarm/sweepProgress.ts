/** The progress of one protocol's sweep: the next seed to run, and the seeds that failed or stalled. */
interface SweepProgress {
  next: number;
  bad: number[];
}

export type ProgressByProtocol = Record<string, SweepProgress>;

/** Parses a `--state` file. Throws a RangeError that shows the expected format. */
export function parseProgress(text: string): ProgressByProtocol {
  const expected = 'expected {"raft": {"next": 101, "bad": [7]}}, as an earlier run wrote it';
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    throw new RangeError(`invalid JSON; ${expected}`);
  }
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed))
    throw new RangeError(`found ${JSON.stringify(parsed)}; ${expected}`);
  for (const [protocol, progress] of Object.entries(parsed as Record<string, Partial<SweepProgress> | null>))
    if (
      !Number.isInteger(progress?.next) ||
      !Array.isArray(progress?.bad) ||
      !progress.bad.every((seed) => Number.isInteger(seed))
    )
      throw new RangeError(`${protocol}: ${JSON.stringify(progress)}; ${expected}`);
  return parsed as ProgressByProtocol;
}
