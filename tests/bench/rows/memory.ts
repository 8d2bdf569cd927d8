import type { Graph } from '../../../src/engine/contract/graph.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { type Result, usedBytes } from '../measure.ts';
import { openLiveRun, smallWorldGossip } from './liveRun.ts';
import { threeRumours } from './pushPull.ts';

const edgeBytes = ({ offsets, targets }: Graph): number => offsets.byteLength + targets.byteLength;
const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(0)} MB`;

export function engineMemory(): Result {
  const before = usedBytes();
  const world = openWorld(smallWorldGossip(100_000));
  world.advance(1);
  const bytes = usedBytes() - before - edgeBytes(world.graph);
  return {
    work: 'Memory of 100,000 agents without recording, excluding edges',
    result: `${(bytes / world.n).toFixed(0)} bytes per agent`,
    target: '≤ 200',
  };
}

/** The largest of one reading per round, until all rumours have spread. */
export function recordingMemory(): Result {
  const before = usedBytes();
  const { session, data, seek } = openLiveRun(threeRumours);
  let peak = { bytes: 0, checkpoints: 0 };
  for (let round = 1; data.recording.verdict.state === 'running'; round++) {
    seek(round);
    const columns = Object.values(data.recording.messages).filter((column) => typeof column !== 'number');
    const windowBytes = columns.reduce((sum, column) => sum + column.buffer.byteLength, 0);
    const bytes = usedBytes() - before - edgeBytes(data.graph) - windowBytes;
    if (bytes > peak.bytes) peak = { bytes, checkpoints: session.checkpoints.bytes };
  }
  const perAgent = (bytes: number): string => (bytes / data.n).toFixed(0);
  return {
    work: 'Memory of 100,000 agents with recording, excluding edges and the message window',
    result: `${perAgent(peak.bytes)} bytes per agent at most, including ${perAgent(peak.checkpoints)} in rewind checkpoints`,
    target: '< 300',
  };
}

/** The data of ten minutes of playback at 1× speed, in worker and page together, without drawing. */
export function longSession(): Result {
  const before = usedBytes();
  const { data, seek } = openLiveRun(smallWorldGossip(10_000));
  const sizes = [2, 4, 6, 8, 10].map((minutes) => {
    seek(60 * minutes * (data.recording.pace ?? 1));
    return megabytes(usedBytes() - before);
  });
  return {
    work: 'Session memory at 10,000 agents after 2, 4, 6, 8 and 10 minutes',
    result: sizes.join(', '),
    target: '< 600 MB',
  };
}
