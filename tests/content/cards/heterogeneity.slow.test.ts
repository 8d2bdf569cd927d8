import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { expectClaims, explainCard, listHeadlines, type Said } from './shipped.ts';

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
    [/With (\d+) boats, a fleet without it/, ({ mean }, size) => mean(0, size) < mean(1, size)],
  ]);
});

it('trust credits an answer key only where there is one, and needs it against a lying majority', async () => {
  const all = await listHeadlines('trust');
  const checked = (said: Said) => numberOf(said, 'remedies.0.checked');
  const trustsHonest = ({ metric }: Said) =>
    metric(0, 'remedies.0.trust-honest') > metric(0, 'remedies.0.trust-untrustworthy');
  const leadWith = ({ meanWith }: Said, share: number) =>
    meanWith(0, { 'remedies.0.checked': share }) - meanWith(1, { 'remedies.0.checked': share });
  const unaided = all.filter((said) => checked(said) === 0 && said.at > 0.5);
  expect(Math.max(...unaided.map(({ mean }) => mean(0)))).toBe(0);
  expectClaims(all, [
    [/^Quarantine wins/, ({ mean }) => mean(0) > mean(1)],
    [/answer key exposes/, (said) => checked(said) > 0 && trustsHonest(said)],
    [/minority stands out/, (said) => said.at < 0.5 && trustsHonest(said)],
    [/minority anyway/, (said) => said.at < 0.5 && gap(said) < 5],
    [/^Quarantine fails/, (said) => said.at >= 0.5 && gap(said) < 5],
    [/they earn the trust/, (said) => checked(said) < 1 && !trustsHonest(said)],
    [/stay in the vote/, ({ metric }) => metric(0, 'remedies.0.outnumbered') > 50],
    [/^Nobody lies/, ({ at }) => at === 0],
    [/key for (\d+)% of tasks, quarantine wins/, (said, percent) => leadWith(said, percent / 100) > 0],
    [/key for (\d+)% of tasks, neither/, (said, percent) => leadWith(said, percent / 100) < gap(said)],
    [
      /With (\d+)% dishonest, quarantine/,
      ({ mean }, percent) => mean(0, percent / 100) > mean(1, percent / 100),
    ],
  ]);
});

it('specialists names the team that solves more, and the routing errors that reverse it', async () => {
  const partsLead = ({ metric }: Said) =>
    metric(0, 'environment.stepsRight') - metric(1, 'environment.stepsRight');
  const leadWith = ({ meanWith }: Said, percent: number) =>
    meanWith(0, { 'architecture.misrouting': percent / 100 }) -
    meanWith(1, { 'architecture.misrouting': percent / 100 });
  expectClaims(await listHeadlines('specialists'), [
    [/^Specialists win/, ({ mean }) => mean(0) > mean(1)],
    [/^Generalists win/, ({ mean }) => mean(1) > mean(0)],
    [
      /reach the right expert/,
      (said) => partsLead(said) > 0 && numberOf(said, 'architecture.misrouting') < 0.5,
    ],
    [/wrong specialist/, (said) => partsLead(said) < 0],
    [/cannot cover/, ({ at }) => at <= 4],
    [/too close to call/, (said) => gap(said) < 15],
    [/(\d+)% routing errors, generalists/, (said, percent) => leadWith(said, percent) < 0],
    [/(\d+)% routing errors, specialists/, (said, percent) => leadWith(said, percent) > 0],
    [/(\d+) agents, specialists/, ({ mean }, size) => mean(0, size) > mean(1, size)],
  ]);
});

it('training-stragglers names the design with the smaller error, and no run diverges', async () => {
  const all = await listHeadlines('training-stragglers');
  const excessWith = ({ meanWith }: Said, rate: number) =>
    meanWith(0, { 'learner.rate': rate }) - meanWith(1, { 'learner.rate': rate });
  expect(
    all.flatMap(({ curves }) => curves.flatMap(({ samples }) => samples)).filter(({ violated }) => violated),
  ).toEqual([]);
  expectClaims(all, [
    [/^Synchronous training wins/, ({ mean }) => mean(0) < mean(1)],
    [/^Asynchronous training wins/, ({ mean }) => mean(1) < mean(0)],
    [/is stale/, ({ metric }) => metric(0, 'learner.staleness') === 0 && metric(1, 'learner.staleness') > 1],
    [/add up to more/, ({ at, metric }) => at / metric(1, 'learner.staleness') > 1],
    [/never waits/, (said) => numberOf(said, 'faults.0.times') > 1 && said.metric(1, 'learner.waiting') < 5],
    [/At (?:a learning rate of )?([\d.]+), synchronous/, (said, rate) => excessWith(said, rate) < 0],
    [/rate of ([\d.]+), asynchronous/, (said, rate) => excessWith(said, rate) > 0],
  ]);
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
  ['training-stragglers', {}, /wait for [3-6]\d% of their time.* (7|6\.\d) versions old/],
])('“Why?” on %s with %o gives the figures of its cause', async (id, values, cause) => {
  expect(await explainCard(id, values)).toMatch(cause);
});
