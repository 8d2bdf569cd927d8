import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { exampleLink, shippedLinkOf } from '../../../src/document/links/exampleLink.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink, loadText } from '../../../src/document/links/load.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { listChoices } from '../../../src/document/choices.ts';
import { findColourPlaces } from '../../../src/document/colourPlaces.ts';
import { locateOption } from '../../../src/document/comparison.ts';
import { lineupOf, runLabels } from '../../../src/document/lineup.ts';
import { reachesOneRun } from '../../../src/document/options.ts';
import { blankDocument, chartsOf, hasChart, headingOf } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { catalog, findExample, tweak } from '../../app/playground/tweaks.ts';
import { tick } from './lists.ts';

const cardOf = (id: string) => findExample(id).document;
const namesOf = (document: PlaygroundDocument) => runLabels(catalog, document);
const pathsOf = ({ scenario }: PlaygroundDocument) => listChoices(catalog, scenario).map(({ path }) => path);

it.each(examples.filter(({ document }) => pathsOf(document).length > 0))(
  '$id comes back after a tick in any list',
  ({ id, document }) => {
    for (const { path, options } of listChoices(catalog, document.scenario)) {
      const other = options.find((option) => locateOption(catalog, document, path, option.id) < 0);
      const { id: option } =
        other ?? options.find((one) => locateOption(catalog, document, path, one.id) > 0)!;
      const ticked = tick(document, path, option);
      expect(locateOption(catalog, ticked, path, option) > 0).toBe(other !== undefined);
      expect(headingOf(catalog, ticked).description).toBe(headingOf(catalog, document).description);
      const back = tick(ticked, path, option);
      expect(back).toEqual(document);
      expect(shippedLinkOf(back)).toBe(exampleLink(id));
    }
  },
);

describe('the choices', () => {
  it('are the main family, the topology where messages follow it, the menus and the active faults', () => {
    expect(pathsOf(blankDocument)).toEqual(['protocol', 'topology', 'protocol.mode']);
    expect(pathsOf(cardOf('pbft'))).toEqual(['protocol', 'faults.byzantine']);
    expect(pathsOf(cardOf('doctors'))).toEqual([]);
  });

  it('rank no training learners, and no pool of workers among teams', () => {
    expect(pathsOf(cardOf('fedavg'))).not.toContain('learner');
    const [teams] = listChoices(catalog, cardOf('team-designs').scenario);
    expect(teams.options.map(({ id }) => id)).not.toContain('pool');
    expect(pathsOf(cardOf('votes-level-off'))).toEqual(['architecture.strategy']);
  });
});

describe('a ticked run', () => {
  const teams = tick(cardOf('team-designs'), 'architecture', 'hybrid', 'single:variant');

  it('is named by its option, and so are the card’s runs', () => {
    expect(namesOf(teams)).toEqual(['Centralized', 'Single agent', 'Hybrid', 'Single, two passes']);
    expect(lineupOf(catalog, teams).answer).toBeUndefined();
    expect(namesOf(tick(cardOf('pbft'), 'faults.byzantine', 'without'))).toEqual([
      'Byzantine agents',
      'No Byzantine agents',
    ]);
  });

  it('never has the colour of the text', () => {
    expect(findColourPlaces(catalog, teams).slice(0, 4)).toEqual([0, 1, 3, 4]);
  });

  it('takes over the controls when the current run is unticked', () => {
    const start = cardOf('hidden-picture');
    const rest = tick(start, 'topology', 'ring', 'star', 'grid');
    expect([rest.scenario.topology.id, namesOf(rest)]).toEqual(['ring', ['Ring', 'Star']]);
    expect(tick(rest, 'topology', 'grid').scenario).toEqual(start.scenario);
    const alone = tick(start, 'topology', 'ring', 'grid');
    expect([alone.scenario.topology.id, alone.pinned, alone.aside?.length]).toEqual(['ring', [], 1]);
    expect(() => tick(start, 'topology', 'grid')).toThrow('Tick another row first.');
  });

  it('is refused as a fifth run', () => {
    expect(() => tick(teams, 'architecture', 'chain')).toThrow(
      'At most 4 runs can be compared. Untick one first.',
    );
  });

  it('follows later edits, and a single agent stays alone', () => {
    const moved = tweak(tweak(tweak(teams, 'agents', 1), 'agents', 6), 'architecture.overlook', 0.2);
    expect(moved.pinned.map(({ scenario }) => [scenario.agents, scenario.architecture?.overlook])).toEqual([
      [1, 0.2],
      [6, 0.2],
      [1, 0.2],
    ]);
    expect(namesOf(moved)).toEqual(namesOf(teams));
  });

  it('gets a fault that is added beside the one that it lacks', () => {
    const ticked = tick(cardOf('pbft'), 'faults.byzantine', 'without');
    const faults = [...ticked.scenario.faults!, { id: 'loss' }];
    const [run] = reviseDocument(catalog, ticked, { ...ticked.scenario, faults }).pinned;
    expect(run.scenario.faults).toMatchObject([{ id: 'byzantine', enabled: false }, { id: 'loss' }]);
  });

  it('lacks a fault that has no switch', () => {
    const skewed = {
      ...blankDocument,
      scenario: { ...blankDocument.scenario, faults: [{ id: 'skew' }, { id: 'loss' }] },
    };
    const ticked = tweak(tick(skewed, 'faults.skew', 'without'), 'faults.1.lastsSeconds', 3);
    expect(ticked.pinned[0].scenario.faults).toEqual([{ id: 'loss', lastsSeconds: 3 }]);
    expect(namesOf(ticked)).toEqual(['Clock skew', 'No clock skew']);
  });

  it('goes with its fault, or once the current run has its option', () => {
    const faulty = tick(cardOf('pbft'), 'faults.byzantine', 'without');
    const ring = tick(blankDocument, 'topology', 'ring');
    for (const revised of [
      reviseDocument(catalog, faulty, { ...faulty.scenario, faults: [] }),
      reviseDocument(catalog, ring, ring.pinned[0].scenario),
    ])
      expect([revised.pinned, revised.comparison]).toEqual([[], undefined]);
  });

  it('comes back from a link and a file, with its open list', () => {
    const open = { ...teams, view: { ...teams.view, compare: 'architecture' } };
    for (const { document, notices } of [
      loadLink(encodeLink(open)),
      loadText(encodeFile(open), 'saved.json'),
    ]) {
      expect([document.comparison, document.view.compare, notices]).toEqual([
        { path: 'architecture' },
        'architecture',
        [],
      ]);
      expect(namesOf(document)).toEqual(namesOf(teams));
      expect(namesOf(tick(document, 'architecture', 'hybrid', 'single:variant'))).toEqual([
        'Team',
        'Single agent',
      ]);
    }
  });

  it('hides a slider that reaches one run only, and a chart that it lacks', () => {
    const following = tick(cardOf('raft'), 'protocol', 'multi-paxos');
    expect(reachesOneRun(catalog, following, 'protocol.electionTimeoutMax')).toBe(false);
    const ticked = tick(cardOf('raft'), 'protocol', 'pbft');
    expect(ticked.view.controls?.filter((path) => reachesOneRun(catalog, ticked, path))).toEqual([
      'protocol.electionTimeoutMax',
    ]);
    expect(
      chartsOf(catalog, ticked).every((chart) => hasChart(catalog, ticked.pinned[0].scenario, chart)),
    ).toBe(true);
  });
});

describe('a card’s rival', () => {
  const card = cardOf('gossip');

  it('stays with its own settings if it is an option', () => {
    expect(tick(card, 'protocol', 'plumtree').pinned[0]).toMatchObject(card.pinned[0]);
  });

  it('stands aside otherwise, and comes back at the present settings', () => {
    const ticked = tweak(tick(card, 'topology', 'ring'), 'agents', 16);
    expect(namesOf(ticked)).toEqual(['Complete graph', 'Ring']);
    const back = tick(ticked, 'topology', 'ring');
    expect(back.pinned).toEqual(tweak(card, 'agents', 16).pinned);
    expect(lineupOf(catalog, back).answer).toBeDefined();
  });

  it('comes back when a row of another list is ticked', () => {
    const ticked = tick(tick(card, 'topology', 'ring'), 'protocol', 'plumtree');
    expect(namesOf(ticked)).toEqual(['Gossip', 'Direct broadcast', 'Plumtree']);
  });

  it('is not displaced by a kept run, which a tick leaves alone', () => {
    const kept = { scenario: card.scenario, commands: [] };
    const ticked = tick({ ...card, pinned: [...card.pinned, kept] }, 'topology', 'ring');
    expect(tick(ticked, 'topology', 'ring').pinned).toMatchObject([...card.pinned, kept]);
  });
});
