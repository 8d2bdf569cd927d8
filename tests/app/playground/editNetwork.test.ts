import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { adjacent, edgeCount } from '../../../src/engine/contract/graph.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { partsOf, record } from '../../../src/engine/open.ts';
import { normalizeScenario } from '../../../src/input/scenario.ts';
import {
  applyEdit,
  type DrawnGraph,
  type GraphEdit,
  MAX_EDITED_AGENTS,
  toDrawnGraph,
} from '../../../src/app/playground/editors/network/store/drawnGraph.ts';
import { editDocument } from '../../../src/app/playground/editors/network/store/editDocument.ts';
import {
  findExcess,
  findFixedNetwork,
} from '../../../src/app/playground/editors/network/store/editLimits.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { followAgent } from '../../../src/app/session/agentNames.ts';
import { RunData } from '../../../src/app/session/runData.ts';

const catalog = describeCatalog();
const ring: Scenario = { ...blankDocument.scenario, agents: 5, topology: { id: 'ring' } };
const documentOf = (changes: Partial<Scenario> = {}, commands: Command[] = []): PlaygroundDocument => ({
  ...blankDocument,
  scenario: { ...ring, ...changes },
  commands,
});
const run = (scenario: Scenario): RunData => new RunData(record(scenario, [], 0.01));

function draw(scenario: Scenario): DrawnGraph {
  const data = run(scenario);
  return toDrawnGraph(data.graph, (agent) => ({ name: data.agentName(agent), x: 10 * agent, y: agent % 2 }));
}

function edit(document: PlaygroundDocument, change: GraphEdit) {
  const before = draw(document.scenario);
  return editDocument(catalog, document, { edit: change, before, after: applyEdit(before, change) });
}

describe('an edited graph', () => {
  it('keeps the names and links of the agents that remain', () => {
    const { graph } = partsOf(edit(documentOf(), { kind: 'remove', agent: 1 }).document.scenario);
    expect(graph.names).toEqual(['Agent 0', 'Agent 2', 'Agent 3', 'Agent 4']);
    expect([edgeCount(graph), adjacent(graph, 0, 1), adjacent(graph, 0, 3)]).toEqual([3, false, true]);
    expect(graph.warnings).toBeUndefined();
  });

  it('keeps positions and groups, and puts a new agent in the group of its neighbour', () => {
    const document = documentOf({ agents: 8, topology: { id: 'stochastic-block' } });
    const { groups = [] } = partsOf(document.scenario).graph;
    const { graph } = partsOf(
      edit(document, { kind: 'add', at: { x: 100, y: 0 }, linkTo: 7 }).document.scenario,
    );
    expect([...(graph.groups ?? [])]).toEqual([...groups, groups[7]]);
    expect(graph.positions?.[2 * 3]).toBeCloseTo(0.3);
  });

  it('continues the numbering without reusing a name', () => {
    const add: GraphEdit = { kind: 'add', at: { x: 0, y: 9 } };
    const shrunk = applyEdit(draw(ring), { kind: 'remove', agent: 1 });
    expect(applyEdit(shrunk, add).agents.at(-1)?.name).toBe('Agent 5');
    expect(applyEdit(draw({ ...ring, topology: { id: 'given' } }), add).agents.at(-1)?.name).toBe('35');
  });

  it.each(['a "b", c\\', 'digraph { a -> b }', '<graphml>', '# 1', '7', 'graph [', '*Vertices 3'])(
    'stores the name %s as it is',
    (name) => {
      const { scenario } = edit(documentOf(), { kind: 'rename', agent: 2, name }).document;
      expect(partsOf(normalizeScenario(scenario).scenario).graph.names?.[2]).toBe(name);
    },
  );

  it('refuses impossible edits with a reason', () => {
    const graph = draw(ring);
    const full = { agents: new Array(MAX_EDITED_AGENTS).fill(graph.agents[0]), links: [] };
    expect(() => applyEdit(graph, { kind: 'link', from: 1, to: 0 })).toThrow('already linked');
    expect(() => applyEdit(graph, { kind: 'link', from: 1, to: 1 })).toThrow('itself');
    expect(() => applyEdit(graph, { kind: 'rename', agent: 1, name: ' Agent  2' })).toThrow('is taken');
    expect(() => applyEdit(graph, { kind: 'rename', agent: 1, name: ' ' })).toThrow('expected 1 to 60');
    expect(() => applyEdit(applyEdit(graph, { kind: 'clear' }), { kind: 'remove', agent: 0 })).toThrow(
      'last agent',
    );
    expect(() => applyEdit(full, { kind: 'add', at: { x: 0, y: 0 } })).toThrow('at most 2,000 agents');
  });
});

describe('references to agents', () => {
  const references = (agent: number): Partial<Scenario> => ({
    environment: { id: 'facts', origin: agent },
    faults: [{ id: 'crash', who: 'named', named: `0, ${agent}` }],
  });
  const commands: Command[] = [
    { time: 1, do: 'crash', agent: 3 },
    { time: 2, do: 'cut', from: 3, to: 4 },
    { time: 3, do: 'partition', groups: [0, 0, 0, 1, 1] },
    { time: 4, do: 'set', path: 'network.loss', value: 0.5 },
  ];

  it('follow their agents when another is removed', () => {
    const original = documentOf(references(3), commands);
    const { document, notices } = edit(original, { kind: 'remove', agent: 1 });
    expect(document.scenario).toMatchObject(references(2));
    expect(document.commands).toMatchObject([
      { agent: 2 },
      { from: 2, to: 3 },
      { groups: [0, 0, 1, 1] },
      commands[3],
    ]);
    expect(notices).toEqual([]);
    expect(record(document.scenario, document.commands, 5).commands).toHaveLength(4);
    const [before, after] = [run(original.scenario), run(document.scenario)];
    expect([3, 1].map((agent) => followAgent(before, after, agent))).toEqual([2, undefined]);
    expect(followAgent(after, before, 2)).toBe(3);
  });

  it('are dropped, with a notice, when their agent is removed', () => {
    const { document, notices } = edit(documentOf(references(3), commands), { kind: 'remove', agent: 3 });
    expect(document.scenario).toMatchObject({ environment: { origin: 0 }, faults: [{ named: '0' }] });
    expect(document.commands.map((command) => command.do)).toEqual(['partition', 'set']);
    expect(notices.toSorted()).toEqual([
      'Deleted 2 actions on the timeline that no longer apply.',
      '“Agents or role” no longer lists it.',
      '“First source” is now Agent 0.',
    ]);
  });

  it('stay valid when a link is removed or an agent is added', () => {
    const unlinked = edit(documentOf({}, commands), { kind: 'unlink', from: 4, to: 3 }).document;
    expect(unlinked.commands.map((command) => command.do)).toEqual(['crash', 'partition', 'set']);
    const added = edit(documentOf({}, commands), { kind: 'add', at: { x: 41, y: 0 } }).document;
    expect(added.commands[2].groups).toEqual([0, 0, 0, 1, 1, 1]);
  });

  it('include values that are listed by agent', () => {
    const protocol = { id: 'push-sum', initial: 'given', given: [[10, 20]] };
    const { scenario } = edit(documentOf({ protocol }), { kind: 'remove', agent: 1 }).document;
    expect(scenario.protocol.given).toEqual([[10, 10, 20, 10]]);
  });
});

it('linked runs follow an edit only if they have the same graph', () => {
  const pin = (label: string, changes: Partial<Scenario>, linked = true) => ({
    scenario: { ...ring, ...changes },
    commands: [{ time: 1, do: 'crash', agent: 2 } as const],
    label,
    linked,
  });
  const protocol = { id: 'flooding' };
  const pinned = [
    pin('Flood', { protocol }),
    pin('Three', { agents: 3 }),
    pin('Frozen', { protocol }, false),
  ];
  const { document, notices } = edit({ ...documentOf(), pinned }, { kind: 'remove', agent: 1 });
  expect(document.pinned[0]).toMatchObject({
    scenario: { agents: 4, topology: document.scenario.topology, protocol },
    commands: [{ agent: 1 }],
  });
  expect(document.pinned.slice(1)).toMatchObject(pinned.slice(1));
  expect(notices).toEqual(['“Three” keeps its own network.']);
});

it('leaves the current run its name and own settings when the network is cleared', () => {
  const identity = { design: 'run 1', name: 'Mine', colour: 1, own: ['protocol'] };
  expect(edit({ ...documentOf(), ...identity }, { kind: 'clear' }).document).toMatchObject(identity);
});

it('says why a network cannot be edited', () => {
  const generals = { ...blankDocument.scenario, agents: 4, protocol: { id: 'oral-messages' } };
  expect(findFixedNetwork(catalog, generals, run(generals))).toContain(
    '“Byzantine generals (OM)” gives each agent its role',
  );
  expect(findFixedNetwork(catalog, ring, run(ring))).toBeNull();
  expect(findExcess(run({ ...blankDocument.scenario, agents: 300 }))).toContain('44,850 links; at most');
});
