import { describe, expect, it } from 'vitest';
import { teamRows } from '../../../src/content/examples/designATeam.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { offerChoices } from '../../../src/document/choices.ts';
import { toggleOption } from '../../../src/document/comparison.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { headingOf } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { findOption, withSettings } from '../../../src/document/rows.ts';
import { stateResults } from '../../../src/findings/headline.ts';
import { listWinners } from '../../../src/findings/map/map.ts';
import { planMap, readMap } from '../../../src/findings/map/plan.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { withShownControls } from '../../../src/findings/points/withControls.ts';
import { findBestChange } from '../../../src/findings/why/bestChange.ts';
import { setUpTrials } from '../../../src/findings/why/scenarioTrials.ts';
import { trialRunnerFor } from '../../../src/node/generate/exampleLists.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { catalog, findExample } from '../../app/playground/tweaks.ts';
import { sampled } from '../../helpers/sample.ts';

type Settings = Parameters<typeof withSettings>[1];

const opening = findExample('design-a-team').document;
const runner = runnerFor(opening);
const options = teamRows.flatMap((row) => row.options);

const change = (document: PlaygroundDocument, set: Settings) =>
  reviseDocument(catalog, document, withSettings(document.scenario, set));
const choose = (labels: string[], from = opening) =>
  labels.reduce((document, label) => change(document, options.find((one) => one.label === label)!.set), from);
const chosenIn = ({ scenario }: Pick<PlaygroundDocument, 'scenario'>) =>
  teamRows.map((row) => findOption(catalog, scenario, row)?.label);

const LOSSES = {
  'on slips with the right method': 'timeSlips',
  'on wrong guesses': 'timeGuesses',
  'following wrong notes': 'timeMisled',
  'going through their context': 'timeContext',
  'reading reports': 'timeReading',
  'on checks and standby': 'timeProtection',
  'briefing workers': 'timeLeading',
  'waiting for a task': 'timeWaiting',
  down: 'timeDown',
};

const designs = teamRows.reduce<string[][]>(
  (all, row) => all.flatMap((labels) => row.options.map(({ label }) => [...labels, label])),
  [[]],
);
const conditions = [{ label: 'no obstacle', set: {} }].concat(
  opening.display!.obstacles!.map(({ label, path }) => ({ label, set: { [path]: true } })),
);
const cases = designs.flatMap((labels) =>
  conditions.map(({ label, set }) => ({ name: `${labels.join(', ')} with ${label}`, labels, set })),
);

it.each(sampled(cases, ({ name }) => name, 60))('$name has a true headline', async ({ labels, set }) => {
  const setup = await runner.setUp(change(choose(labels), set));
  const results = await runner.measure(scalingStudies(setup), 'curve');
  const sampleAt = (size: number) => results[0].samples.find(({ at }) => at === size)!;
  const output = (size: number) => {
    const { outcomes } = sampleAt(size);
    return outcomes.reduce<number>((sum, one) => sum + (one ?? NaN), 0) / outcomes.length;
  };
  const best = Math.max(...setup.axis.values.map(output));
  const claims: [RegExp, (size: number) => boolean][] = [
    [/^More agents keep solving more\.$/, () => output(64) >= 1.15 * output(32) && output(64) === best],
    [
      /^More agents add less and less\.$/,
      () =>
        output(64) > output(32) &&
        Math.max(output(48) - output(32), output(64) - output(48)) < output(32) / 2 &&
        output(64) > 0.9 * best,
    ],
    [/^Beyond about (\d+) agents, more add little\.$/, (size) => best < 1.2 * output(size) && size < 64],
    [/^The team solves most with about (\d+) agents\.$/, (size) => output(size) === best && size < 64],
  ];

  for (const agents of [1, 2, 16, 64]) {
    expect(output(agents)).toBeGreaterThan(0);
    const { text } = stateResults(withShownControls(setup, { agents }), results);
    const [growth, loss] = text.split(/(?<=\.) /);
    const [pattern, holds] = claims.find(([one]) => one.test(growth)) ?? expect.unreachable(text);
    expect(holds(Number(pattern.exec(growth)![1])), `${text} ${setup.axis.values.map(output).join()}`).toBe(
      true,
    );

    const subject = agents === 1 ? 'one agent spends' : `${agents} spend`;
    const [, share, phrase] =
      new RegExp(`^Your ${subject} (\\d+)% of (?:its|their) time (.*)\\.$`).exec(loss) ??
      expect.unreachable(text);
    const timeOn = (metric: string) => sampleAt(agents).means[`environment.${metric}`];
    const named = timeOn(LOSSES[phrase.replace('its', 'their') as keyof typeof LOSSES]);
    expect(named, text).toBe(Math.max(...Object.values(LOSSES).map(timeOn)));
    expect(Number(share)).toBe(Math.round(named));
  }
});

describe('the page', () => {
  const expectWhole = (document: PlaygroundDocument) => {
    expect(headingOf(catalog, document).title).toBe('Design a team');
    expect(document.display).toMatchObject(JSON.parse(JSON.stringify(opening.display)));
    expect(document.view.controls).toEqual(opening.view.controls);
  };

  it('survives every combination of its rows, also in a link', () => {
    for (const labels of designs) {
      const document = choose(labels);
      expect(chosenIn(document)).toEqual(labels);
      expectWhole(document);
    }
    const labels = ['Orchestrator', 'Gossip', 'Stick', 'Mixed'];
    const { document, notices } = loadLink(encodeLink(choose(labels)));
    expect([chosenIn(document), notices]).toEqual([labels, []]);
    expectWhole(document);
  });

  it.each<Settings>([
    { topology: { id: 'ring' } },
    { protocol: { id: 'flooding' } },
    { 'protocol.hubSeconds': 2 },
  ])('survives %j, and then has no way to communicate marked', (set) => {
    const document = change(opening, set);
    expectWhole(document);
    expect(chosenIn(document)).toEqual(['Generalists', undefined, 'Keep score', 'Cheap']);
    expect(chosenIn(choose(['Hub'], document))[1]).toBe('Hub');
  });

  it('survives another population', () => {
    const [{ id }] = catalog.find(({ family }) => family === 'population')!.parts;
    expectWhole(change(opening, { population: { id } }));
  });

  it('plans the other options of the row that was used last', async () => {
    const othersWith = async (row: string) => {
      const { variants, otherOptions } = await runner.setUp({ ...opening, view: { ...opening.view, row } });
      expect(variants).toHaveLength(1);
      return otherOptions.map(({ label }) => label);
    };
    expect(await othersWith('communication')).toEqual(['Nobody', 'Hub', 'Gossip']);
    expect(await othersWith('environment.models')).toEqual(['Mixed', 'Strong']);
  });

  it('shows under When? that the time to read decides against Everyone', async () => {
    const plan = planMap(await runner.setUp(opening), 'environment.readSeconds')!;
    const map = readMap(plan, await runner.measure(plan.studies, 'map'));
    expect(map.designs.map(({ label }) => label)).toEqual(['Everyone', 'Nobody', 'Hub', 'Gossip']);
    const shareOfHub = (row: number) => {
      const [everyone, , hub] = map.cells.at(row)!.at(-1)!.results;
      return everyone!.mean / hub!.mean;
    };
    // The longest time is in the top row.
    expect(shareOfHub(0)).toBeLessThan(0.5);
    expect(shareOfHub(-1)).toBeGreaterThan(0.95);
    expect(listWinners(map).length).toBeGreaterThan(0);
  });
});

describe('Compare', () => {
  const tick = (document: PlaygroundDocument, id: string) =>
    toggleOption(catalog, document, { path: 'communication' }, id);

  it('lists the rows first, in their order', () => {
    expect(offerChoices(catalog, opening).map(({ label }) => label)).toEqual([
      ...teamRows.map(({ label }) => label),
      'Topology',
    ]);
  });

  it('keeps each ticked way to communicate while the others follow the rows', () => {
    const ticked = tick(tick(opening, '0'), '3');
    expect(runLabels(catalog, ticked)).toEqual(['Everyone', 'Nobody', 'Gossip']);
    expect(runsOf(choose(['Hub', 'Strong'], ticked)).map(chosenIn)).toEqual(
      ['Hub', 'Nobody', 'Gossip'].map((way) => ['Generalists', way, 'Keep score', 'Strong']),
    );
    expect(tick(tick(ticked, '0'), '3')).toEqual(opening);
  });
});

describe('Try', () => {
  const suggest = async (document: PlaygroundDocument) =>
    findBestChange(trialRunnerFor(document), setUpTrials(await runner.setUp(document))!);

  it('offers bundled reports at first, and not the strong model, which costs more', async () => {
    expect(['Hub', 'Gossip']).toContain((await suggest(opening))?.label);
  });

  it('offers a remedy where that helps most', async () => {
    const crashing = change(choose(['Orchestrator', 'Hub']), { agents: 16, 'faults.0.enabled': true });
    expect(await suggest(crashing)).toMatchObject({ action: 'switch on', label: 'Standby' });
  });

  it('offers nothing for a design that no single change beats', async () => {
    expect(await suggest(change(choose(['Orchestrator', 'Hub']), { agents: 16 }))).toBeUndefined();
  });
});
