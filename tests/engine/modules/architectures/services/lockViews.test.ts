import { expect, it } from 'vitest';
import { RunData } from '../../../../../src/app/session/runData.ts';
import { record } from '../../../../../src/engine/open.ts';
import { scenario } from './helpers.ts';

/** Four servers each start a request of 1 s at once, and then take 0.15 s each to update the other three. */
function recordServers(layout: string): RunData {
  const load = {
    arrivals: 'closed',
    users: 4,
    thinkSeconds: 0.001,
    distribution: 'deterministic',
    services: [[1]],
  };
  const monolith = { id: 'monolith', layout, routing: 'round-robin', coherency: 0.05 };
  return new RunData(record(scenario(4, load, monolith), [], 1.9));
}

function readSorted(data: RunData, id: string, time: number): number[] {
  const channel = data.recording.channels.findIndex((one) => one.id === id);
  return Array.from(data.channelAt(channel, time)).toSorted((a, b) => a - b);
}

it.each(['replicas', 'pooled'])('shows who works, has the lock and waits for it, as %s', (layout) => {
  const data = recordServers(layout);
  expect(readSorted(data, 'lock', 0.5)).toEqual([1, 1, 1, 1]);
  expect(readSorted(data, 'lock', 1.14)).toEqual([2, 3, 3, 3]);
  for (const share of readSorted(data, 'progress', 0.5)) expect(share).toBeCloseTo(0.5, 0);
  expect(readSorted(data, 'progress', 1.14)).toEqual([1, 1, 1, 1]);
});

it('records an update from each replica to every other', () => {
  const data = recordServers('replicas');
  const { from, to } = data.recording.messages;
  expect(new Set(Array.from(from, (sender, row) => `${sender} ${to[row]}`)).size).toBe(12);
  expect(from).toHaveLength(12);
  expect(data.messageKind(0).label).toBe('Update');
});
