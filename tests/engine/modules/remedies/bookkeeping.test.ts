import { describe, expect, it } from 'vitest';
import type { Answer, Task } from '../../../../src/engine/contract/task.ts';
import { RIGHT } from '../../../../src/engine/contract/work.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { expectClose, openLayer } from '../../../helpers/layers.ts';

/** A mitigation among four agents. The test plays both the environment above it and the team below. */
function open(remedy: object) {
  const layer = openLayer('remedies.0', {
    environment: { id: 'requests', arrivals: 'regular', rate: 0.01 },
    architecture: { id: 'pool' },
    remedies: [remedy],
  });
  const { world, module, state, host, values } = layer;
  const offered: (Task & { time: number })[] = [];
  const answered: Answer[] = [];
  host.offer = (task) => offered.push({ ...task, time: host.now }) > 0;
  host.answer = (answer) => void answered.push(answer);
  const steps = [{ needs: [], skill: 0, difficulty: 0, work: 1, tools: 0, evidence: 1 }];
  return {
    ...layer,
    offered,
    answered,
    offer: (serial = 0) =>
      module.offered?.(state, host, values, {
        serial,
        arrivedAt: host.now,
        deadline: Infinity,
        value: 1,
        steps,
      }),
    answer: (fields: Partial<Answer>) =>
      module.answered?.(state, host, values, {
        serial: 0,
        right: true,
        partial: 1,
        turns: 1,
        tokens: 10,
        ...fields,
      }),
    read: (...ids: string[]) => ids.map((id) => metricValues(world)[`remedies.0.${id}`]),
  };
}

describe('quarantine', () => {
  it('lasts longer each time, and clears the record at its end', () => {
    const { host, offer, answer, offered, read } = open({ id: 'quarantine', tasks: 2 });
    host.traits.honesty.fill(0, 2);
    for (const length of [2, 4]) {
      answer({ judged: [{ agent: 3, right: 0, wrong: 3 }] });
      expectClose(read('trust-honest', 'trust-untrustworthy', 'quarantined'), [0.5, (0.5 + 0.2) / 2, 1]);
      answer({ judged: [{ agent: 3, right: 9, wrong: 0 }] });
      for (let task = 0; task <= length; task++) offer();
    }
    expect(offered.map(({ without }) => without)).toEqual([[3], [3], [], [3], [3], [3], [3], []]);
    expectClose(read('outnumbered', 'spared', 'forgone'), [25, (6 * 80) / 32, (6 * 20) / 32]);
  });

  it.each([
    { wrong: [0, 0, 0, 2], without: [] },
    { wrong: [0, 0, 0, 2], below: 0.6, without: [3] },
    { wrong: [0, 0, 4, 8], without: [3, 2] },
    { wrong: [0, 0, 3, 8], below: 0.45, without: [3] },
    { wrong: [0, 0, 4, 8], most: 0.4, without: [3] },
  ])(
    'takes the worst while they are below a share of the mean score: %j',
    ({ wrong, without, ...options }) => {
      const { offer, answer, offered } = open({ id: 'quarantine', ...options });
      answer({ judged: wrong.map((count, agent) => ({ agent, right: 0, wrong: count })) });
      offer();
      expect(offered[0].without).toEqual(without);
    },
  );
});

it('hedging repeats a request at a timeout or an error, and takes the first full answer', () => {
  const { world, offer, answer, offered, answered, read } = open({
    id: 'hedge',
    patience: 'fixed',
    waitSeconds: 2,
    more: 3,
  });
  world.advance(1);
  offer(7);
  world.advance(2);
  answer({ cut: 'error' });
  world.advance(5);
  world.set('remedies.0.waitSeconds', 3);
  world.advance(20);
  expect(offered.map(({ time }) => time)).toEqual([1, 2, 4, 7]);
  answer({ serial: 1, cut: 'budget' });
  for (const serial of [3, 2]) answer({ serial });
  offer(8);
  answer({ serial: 4, cut: 'budget' });
  expect(answered).toMatchObject([
    { serial: 7, tokens: 30 },
    { serial: 8, cut: 'budget' },
  ]);
  expect(read('sooner', 'more-requests', 'wasted-tokens')).toEqual([50, 150, 5]);
});

it('a step of 40 s resumes on a spare from the last of its checkpoints, which take 2 s in every 12', () => {
  const { world, module, state, host, values, offer, answer, offered, answered, read } = open({
    id: 'checkpoints',
    saveSeconds: 2,
    spareSeconds: 3,
  });
  const start = (agent: number) => module.stepDuration?.(state, host, values, agent, 0, 0, host.now, 40);
  world.advance(5);
  offer();
  expect(start(0)).toBe(46);
  world.advance(5 + 28);
  expect(read('done')).toEqual([24]);
  world.crash(0);
  answer({ cut: 'crash' });
  world.advance(36);
  expect(offered.map(({ time }) => time)).toEqual([5, 36]);
  expect(read('done')).toEqual([20]);
  expect(start(1)).toBe(22);
  world.advance(58);
  expect(module.execute?.(state, host, values, 1, () => RIGHT)).toBe(RIGHT);
  answer({});
  expect(answered).toMatchObject([{ tokens: 20, turns: 2 }]);
  expectClose(read('done', 'useful', 'saving', 'lost', 'progress'), [40, 80, 12, 8, 4000 / 53]);
});
