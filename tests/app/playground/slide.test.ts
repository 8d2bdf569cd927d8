import { describe, expect, it } from 'vitest';
import { extras } from '../../../src/app/extras.ts';
import { shortenCitation } from '../../../src/app/playground/slide/store/citation.ts';
import { describeMethod, findLink } from '../../../src/app/playground/slide/store/footer.ts';
import { chooseMoment } from '../../../src/app/playground/slide/store/still.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { toggleOption } from '../../../src/document/comparison.ts';
import { findShipped } from '../../../src/document/links/exampleLink.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { entries } from '../../../src/extras/index.ts';

Object.assign(extras, entries);
const catalog = describeCatalog();

function open(link: string): PlaygroundDocument {
  const document = findShipped(link);
  if (!document) throw new Error(`Nothing ships under ${link}.`);
  return document;
}

const CARD = 'playground?example=small-world-gossip';
const card = open(CARD);

describe('a slide’s footer', () => {
  it('gives the controls’ values, and the source of the card’s idea', () => {
    expect(describeMethod(catalog, card, { ...card.scenario, agents: 20 })).toBe(
      'Simulated. Agents: 20; Shortcuts: 10%; Peers told per round: 1. Idea from Watts & Strogatz (1998).',
    );
  });

  it.each([
    ['commons', 'Simulated. Idea from Hardin (1968).'],
    ['larger-tasks', 'Simulated. Idea from Amdahl (1967) and Gustafson (1988).'],
    ['majority-vote', 'Simulated. Idea from Condorcet (1785) and Ladha (1992).'],
    ['talk', 'Simulated. Idea from Brooks (1975).'],
    ['doctors', 'Simulated.'],
    ['push-sum', 'Simulated. Model after Kempe et al. (2003).'],
  ])('of %s says “%s”', (id, method) => {
    const document = open(`playground?example=${id}`);
    expect(describeMethod(catalog, document, document.scenario, [])).toBe(method);
  });

  it('does not give one design’s option as a setting of all', () => {
    const compared = ['ring', 'tree', 'grid'].reduce(
      (document, id) => toggleOption(catalog, document, { path: 'topology' }, id),
      open('playground?example=changing-picture'),
    );
    expect(compared.scenario.topology.id).toBe('ring');
    expect(describeMethod(catalog, compared, compared.scenario)).not.toContain('Ring');
  });

  it.each([
    ['quorums', 'Agents: 5; Write quorum W: 2 vs. 3; Read quorum R: 2 vs. 3; Packet loss: 0%;'],
    ['large-gossip', 'Agents: 10,000 vs. 1,000 vs. 100; Fanout: 2;'],
    ['llm-relay', 'Review detection rate: 80%;'],
    ['commons', 'Harm paid by first fleet: 0%.'],
  ])('of %s gives a setting for every run that it speaks of', (id, settings) => {
    const document = open(`playground?example=${id}`);
    expect(describeMethod(catalog, document, document.scenario)).toContain(settings);
  });

  it('repeats a value that two of three runs share, so that the lists stay in the order of the runs', () => {
    const quorums = open('playground?example=quorums');
    const { scenario, pinned } = quorums;
    const current = { ...scenario, protocol: { ...scenario.protocol, write: 3, read: 1 } };
    const document = { ...quorums, scenario: current, pinned: [pinned[0], { ...pinned[0], scenario }] };
    expect(describeMethod(catalog, document, current)).toContain(
      'Agents: 5; Write quorum W: 3 vs. 3 vs. 2; Read quorum R: 1 vs. 3 vs. 2;',
    );
  });

  it('holds the place of a run that differs by more than the controls', () => {
    const quorums = open('playground?example=quorums');
    const [run] = quorums.pinned;
    const slower = { ...run, scenario: { ...run.scenario, network: { id: 'constant', meanSeconds: 0.5 } } };
    expect(describeMethod(catalog, { ...quorums, pinned: [slower, run] }, quorums.scenario)).toContain(
      'Agents: 5; Write quorum W: 2 vs. – vs. 3;',
    );
  });

  it('gives one value for a setting that all runs share, also before it is changed', () => {
    const quorums = open('playground?example=quorums');
    const lossy = ({ scenario }: { scenario: Scenario }) => ({
      ...scenario,
      network: { ...scenario.network, loss: 0.1 },
    });
    const pinned = quorums.pinned.map((run) => ({ ...run, scenario: lossy(run) }));
    const document = { ...quorums, scenario: lossy(quorums), pinned };
    expect(describeMethod(catalog, document, quorums.scenario)).toContain('R: 2 vs. 3; Packet loss: 0%;');
  });

  it('cites the module that the designs differ in, once they are no longer a card’s', () => {
    const own = { ...card, example: undefined };
    expect(describeMethod(catalog, own, own.scenario, [])).toBe(
      'Simulated. Model after Watts & Strogatz (1998).',
    );
  });

  it.each([CARD, 'your-system', 'playground?example=team-designs&view=studies'])(
    'links to %s until its runs are changed',
    (link) => {
      const document = open(link);
      const address = `a.org/#${link}`;
      const viewed = { ...document, view: { ...document.view, title: 'Mine' } };
      expect(findLink('https://a.org/', catalog, viewed).address).toBe(address);
      const changed = { ...document, scenario: { ...document.scenario, seed: 99 } };
      expect(findLink('https://a.org/', catalog, changed)).toEqual({ address: undefined, fallback: address });
    },
  );

  it.each([
    ['Watts & Strogatz, Nature 393 (1998) 440, figure 1.', 'Watts & Strogatz (1998)'],
    ['Lamport, Shostak & Pease, The Byzantine generals problem, 1982; Lee, 2024.', 'Lamport et al. (1982)'],
    ['Hierarchical teams; Malone, Management Science 33(10), 1987.', 'Malone (1987)'],
    ['Steps as in LangGraph, after Malewicz et al., Pregel, 2010.', 'Malewicz et al. (2010)'],
    ['Abbey 1952 (Reed & Frost 1928).', 'Abbey (1952)'],
    ['van Hasselt, NIPS 2010.', 'van Hasselt (2010)'],
    ['Hybrid multi-agent system of arXiv:2512.08296.', 'arXiv:2512.08296'],
    ['Uniform distribution.', undefined],
  ])('shortens “%s”', (source, short) => expect(shortenCitation(source)).toBe(short));
});

describe('the slide of a playing run', () => {
  const crashAt = (time: number): PlaygroundDocument => ({
    ...card,
    commands: [{ time, do: 'crash', agent: 0 }],
  });

  it('shows the example’s own moment', () => {
    expect(chooseMoment(card, 40, 75)).toBe(card.display?.stillAt);
    expect(chooseMoment(crashAt(1), 40, 75)).toBe(card.display?.stillAt);
  });

  it('shows the present if that moment is before the user’s action, beyond the timeline or absent', () => {
    expect(chooseMoment(crashAt(30), 40, 75)).toBe(40);
    expect(chooseMoment(card, 3, 5)).toBe(3);
    expect(chooseMoment({ ...card, display: undefined }, 40, 75)).toBe(40);
  });
});
