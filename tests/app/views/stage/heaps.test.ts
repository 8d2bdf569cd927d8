import { expect, it } from 'vitest';
import { overlaps } from '../../../../src/app/views/drawing/draw/surface.ts';
import { countOf } from '../../../../src/app/views/stage/draw/heaps/choose.ts';
import { addHeaps, planStage } from '../../../../src/app/views/stage/draw/stage.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { tallyTasks } from '../../../../src/worker/session/tally.ts';
import { drive } from '../../session/helpers.ts';
import { attempts, everyDesign, team } from './cases.ts';

const RECENT = 42;

function stageRecent(scenario: Scenario, width = 948) {
  const { session, seek } = drive({
    ...scenario,
    environment: { ...scenario.environment, limit: RECENT },
  } as Scenario);
  seek(1e5);
  const replays = Array.from({ length: RECENT }, (_, serial) => session.replays.find(Infinity, serial));
  const tally = tallyTasks(session.replays, Infinity, Infinity, RECENT);
  const shown = replays.slice(-1);
  const [row] = addHeaps(planStage([scenario.agents], shown, { width, height: 170 }), shown, [tally]).rows;
  const failed = replays.filter((replay) => replay?.causes.length).length;
  return { tally, row, failed, cards: row.heaps?.cards ?? [] };
}

it('each handoff has a heap of the tasks that were lost there', () => {
  const { cards, tally, failed } = stageRecent(team('chain', 3, { architecture: { stateLoss: 1 } }));
  expect([tally.tasks, failed]).toEqual([RECENT, RECENT]);
  expect(cards.map(({ heap }) => heap.text)).toEqual(['lost here', 'lost here']);
  expect(tally.lostBy.length).toBeGreaterThan(0);
  expect(cards[0].tiles.length + cards[1].tiles.length).toBe(tally.lostBy.length);
  const safe = stageRecent(team('chain', 3, { architecture: { stateLoss: 0 } }));
  expect(safe.cards.map(({ heap }) => countOf(heap))).toEqual([0, 0]);
});

it('a perfect checker rescues the answers that a vote passes over', () => {
  const vote = stageRecent(attempts('vote', 5));
  const checker = stageRecent(attempts('checker', 5, { sameAnswers: true, testCatches: 1, testAlarms: 0 }));
  expect(vote.tally.passedOver).toBeGreaterThan(0);
  expect(checker.tally.rescued).toBe(vote.tally.passedOver);
  expect(checker.tally.rescued).toBe(vote.failed - checker.failed);
});

it('a debate’s heaps are the tasks whose majority it turned', () => {
  const { cards, tally } = stageRecent(attempts('debate', 3));
  expect(cards.map(({ heap, tiles }) => [heap.text, tiles.length])).toEqual([
    ['talked right', tally.rescued],
    ['talked wrong', tally.spoiled],
  ]);
  expect(stageRecent(attempts('vote', 3)).tally).toMatchObject({ rescued: 0, spoiled: 0 });
});

it('parts go to experts only in a team that has them', () => {
  const texts = [0, 1].map((generalists) => {
    const population = { id: 'specialists', kinds: 4, generalists };
    return stageRecent(team('centralized', 9, { population, architecture: { giving: 'skill' } })).cards[0]
      .heap.text;
  });
  expect(texts).toEqual(['parts went to an expert', 'parts went to a non-expert']);
});

it.each(everyDesign(4))('%s keeps its heaps apart and under the scene', (_, scenario) => {
  for (const width of [700, 948]) {
    const { cards, row } = stageRecent(scenario, width);
    expect(cards.length > 0).toBe(row.strip !== undefined);
    for (const [i, { box }] of cards.entries()) {
      expect(box.y).toBeGreaterThanOrEqual(row.area.y + row.area.height);
      expect(box.x + box.width).toBeLessThan(row.figures.x);
      expect(cards.slice(0, i).some((other) => overlaps(box, other.box))).toBe(false);
    }
  }
});
