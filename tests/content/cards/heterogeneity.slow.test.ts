import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { findExample } from '../../app/playground/tweaks.ts';
import {
  changeOf,
  finalGap,
  holdsFor,
  lineOf,
  expectClaims,
  explainCard,
  listHeadlines,
  type Said,
} from './shipped.ts';

const TIMEOUT = 'learner.patienceSeconds';

const numberOf = ({ values }: Said, path: string): number => Number(values[path]);
const gap = ({ mean }: Said): number => Math.abs(mean(0) - mean(1));

it('commons catches no negative fish, and blames selfishness only where a fee keeps boats in port', async () => {
  const all = await listHeadlines('commons');
  const atSea = ({ metric }: Said, design: number) => metric(design, 'environment.crowd');
  expect(Math.min(...all.flatMap(({ mean }) => [mean(0), mean(1)]))).toBeGreaterThan(0);
  expect(Math.max(...all.flatMap(({ mean }) => [mean(0), mean(1)]))).toBeLessThan(7);
  expectClaims(all, [
    [/because each boat/, (said) => said.mean(1) > said.mean(0) && atSea(said, 1) < atSea(said, 0)],
    [/ignores its harm/, (said) => numberOf(said, 'environment.fee') === 0],
    [
      /^Beyond (\d+) boats/,
      ({ mean, curves, at }, size) =>
        size < at && curves[0].points.every((point) => point.mean <= mean(0, size)),
    ],
    // With n boats at sea, the catch is n (1 − harm (n − 1)), which peaks at (1 + 1 / harm) / 2.
    [/room for (\d+)/, (said, size) => 0.9 * size < (1 + 1 / numberOf(said, 'environment.crowding')) / 2],
    [/changes the catch little/, (said) => gap(said) < 0.1 * said.mean(1)],
    [/catch the same/, (said) => gap(said) === 0],
    [/With (\d+) boats, a fleet/, ({ mean }, size) => mean(0, size) < mean(1, size)],
    [/a fleet without it/, (said) => numberOf(said, 'environment.fee') === 0],
    [/a fleet that pays half/, (said) => numberOf(said, 'environment.fee') === 0.5],
  ]);
});

it('trust credits an answer key only where there is one, and needs it against a lying majority', async () => {
  const all = await listHeadlines('trust');
  const checked = (said: Said) => numberOf(said, 'remedies.0.checked');
  const unaided = all.filter((said) => checked(said) === 0 && said.at > 0.5);
  expect(Math.max(...unaided.map(({ mean }) => mean(0)))).toBe(0);
  expectClaims(all, [
    [/even if (\d+)% lie/, (said, percent) => holdsFor(said, 0, [0, percent / 100], (mean) => mean > 50)],
    [/plain majority vote fails once half/, ({ mean }) => mean(1, 0.4) > 50 && mean(1, 0.5) <= 50],
    [/tests its members/, (said) => checked(said) > 0],
    [/^With or without.* (\d+)% lie/, ({ mean }, percent) => mean(1, percent / 100) > 50],
    [/earns? the trust/, (said) => checked(said) < 1],
    [
      /only while at most (\d+)% lie/,
      (said, percent) => holdsFor(said, 0, [0, percent / 100], (mean) => mean > 50),
    ],
  ]);
  // Where the team fails, the headline opens with that, and not with a setting at which it would succeed.
  const [tried] = unaided.filter((said) => said.at === 0.6 && numberOf(said, 'population.skill') === 0.8);
  expect(tried.text).toMatch(/^If 60% lie, a team with a quarantine solves 0% of tasks: the liars win/);
});

it('specialists names the team that solves more at each size', async () => {
  expectClaims(await listHeadlines('specialists'), [
    [
      /^Specialists win in teams of (\d+)/,
      (said, from) => holdsFor(said, 0, [from, 17], (mean, size) => mean > said.mean(1, size)),
    ],
    [
      /teams of (\d+) or fewer/,
      (said, to) => holdsFor(said, 1, [2, to], (mean, size) => mean > said.mean(0, size)),
    ],
    [/any size/, (said) => holdsFor(said, 1, [2, 17], (mean, size) => mean > said.mean(0, size))],
    [
      /any size, because .* outside their field/,
      ({ metric }) => metric(0, 'environment.stepsRight', 17) < metric(1, 'environment.stepsRight', 17),
    ],
  ]);
});

it('training-stragglers says what more machines do to each design, and no run diverges', async () => {
  const all = await listHeadlines('training-stragglers');
  expect(
    all.flatMap(({ curves }) => curves.flatMap(({ samples }) => samples)).filter(({ violated }) => violated),
  ).toEqual([]);
  expectClaims(all, [
    [/^More machines make synchronous training slower/, (said) => changeOf(said, 0) > 0],
    [/does not slow down/, (said) => changeOf(said, 1) < 0.2 * lineOf(said, 1)[0] && finalGap(said) > 0],
    [/do not slow synchronous/, (said) => changeOf(said, 0) < 0.2 * lineOf(said, 0)[0]],
    [/^With this timeout/, (said) => numberOf(said, TIMEOUT) < 0.5 * numberOf(said, 'faults.0.times')],
    [/keeps up/, ({ mean }) => mean(0) < 1.2 * mean(1)],
    [/takes (\d+)% less/, ({ mean }, percent) => Math.abs(100 * (1 - mean(1) / mean(0)) - percent) < 1],
    [/waits for the slowest/, (said) => numberOf(said, 'faults.0.times') > 1],
  ]);
  // Every size reaches the target at every stop.
  expect(all.filter(({ mean }) => !(mean(0) > 0 && mean(1) > 0))).toEqual([]);
});

it('training-stragglers owes its whole gap to stragglers, and Try closes it', async () => {
  const opening = (await listHeadlines('training-stragglers')).find(
    ({ at, values }) => at === 16 && values[TIMEOUT] === 3 && values['faults.0.times'] === 5,
  )!;
  const ratioWith = (values: ByPath) => opening.meanWith(0, values) / opening.meanWith(1, values);
  expect(ratioWith({})).toBeGreaterThan(2.5);
  expect(ratioWith({ 'faults.0.times': 1 })).toBeLessThan(1);
  expect(ratioWith(findExample('training-stragglers').action!.set!)).toBeLessThan(1.1);
});

it.each<[string, ByPath, RegExp]>([
  ['commons', {}, /Of 24 boats.* is 1[23](\.\d)? if nobody pays, and 6\.\d if each pays/],
  ['trust', {}, /trust of 0\.8, and liars with 0\.[23]\..* on 100% without/],
  [
    'trust',
    { 'remedies.0.checked': 0 },
    /trust of 0\.3, and liars with 0\.9\..* 100% of tasks with quarantine/,
  ],
  ['specialists', {}, /specialists get 9\d% of parts right, and generalists 8\d%/],
  [
    'training-stragglers',
    { agents: 8 },
    /wait for [3-6]\d% of their time.* [56]\.\d versions old.* suits it: 1\.6 and 0\.8/,
  ],
])('“Why?” on %s with %o gives the figures of its cause', async (id, values, cause) => {
  expect(await explainCard(id, values)).toMatch(cause);
});
