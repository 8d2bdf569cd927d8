import { describe, expect, it } from 'vitest';
import { parseCommand } from '../../../src/document/links/commands.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { withRunIds } from '../../../src/document/links/migrations/runIds.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink, loadText } from '../../../src/document/links/load.ts';
import { packJson, unpackJson } from '../../../src/document/links/packedJson.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { fragmentOf } from '../../../src/document/links/fragment.ts';
import { questionIds } from '../../../src/content/questions/ids.ts';
import { defaultExample, examples } from '../../../src/content/examples/index.ts';
import { run } from '../../../src/node/package/run.ts';
import { gossip } from './fixtures.ts';

const commands: Command[] = [
  { time: 0.1 + 0.2, do: 'set', path: 'network.loss', value: 0.25 },
  { time: 1, do: 'crash', agent: 3 },
  { time: 2, do: 'partition', groups: [0, 0, 0, 0, 1, 1, 1, 1] },
  { time: 4, do: 'heal' },
];
const document: PlaygroundDocument = withRunIds({
  scenario: { ...gossip, title: 'Größe 群 🐦' },
  commands,
  pinned: [
    { label: 'Larger', linked: true, scenario: { ...gossip, agents: 20, seed: 9 }, commands: [commands[1]] },
  ],
  view: { main: 'charts', charts: ['world.sent'], logScale: true },
});
const link = encodeLink(document);

describe('the current format', () => {
  it.each([link, `#${link}`, ` https://example.org/lab/?wall#${link}\n`])(
    'round-trips through link form %#',
    (text) => {
      expect(loadLink(text)).toEqual({ document, notices: [] });
    },
  );

  it('round-trips through a file with a byte order mark and Windows line ends', () => {
    const text = `\uFEFF${encodeFile(document).replaceAll('\n', '\r\n')}`;
    expect(loadText(text, 'run.json')).toEqual({ document, notices: [] });
  });

  it('is reproduced by the library, including pinned runs', () => {
    const outcome = run(link, { seconds: 10 });
    const outcomes = [outcome, ...(outcome.pinned ?? [])];
    expect(outcomes.map((result) => result.measures['world.alive'])).toEqual([7, 19]);
    for (const [i, spec] of [document, ...document.pinned].entries()) {
      const world = openWorld(spec.scenario, spec.commands);
      world.advance(10);
      expect(outcomes[i].measures).toEqual(metricValues(world));
    }
  });

  it('reports unknown fields and invalid view settings, and opens the rest', () => {
    const loaded = loadJson({ ...document, comands: [], view: { pace: -1, layout: 'ring' } });
    expect(loaded.document.view).toEqual({ layout: 'ring' });
    expect(loaded.notices).toEqual([
      expect.stringContaining('"comands"'),
      expect.stringContaining('view.pace: -1'),
    ]);
  });
});

describe('examples', () => {
  it.each(examples)('$id opens by id, by link and after sharing', (example) => {
    const expected = { document: { ...example.document, example: example.id }, notices: [] };
    // A bare id that a question shares opens the question.
    const bare = questionIds.includes(example.id) ? [] : [example.id];
    for (const text of [...bare, `#playground?example=${example.id}`, encodeLink(expected.document)]) {
      expect(loadLink(text)).toEqual(expected);
    }
  });

  it('leaves a bare id to the question that shares it', () => {
    const shared = examples.map(({ id }) => id).filter((id) => questionIds.includes(id));
    expect(shared).toHaveLength(10);
    for (const text of shared.flatMap((id) => [id, `#${id}`])) {
      const { document, question } = loadLink(text);
      expect(question, text).toBeDefined();
      expect(document.example, text).toBeUndefined();
    }
  });

  it.each(['.', ').', '!', ',', '>', '%22.', '”'])('a link followed by %s opens', (punctuation) => {
    expect(loadLink(`https://lab.example/#playground?example=raft${punctuation}`).document.example).toBe(
      'raft',
    );
    expect(loadLink(`#gossip?network.loss=0.2${punctuation}`)).toEqual(loadLink('#gossip?network.loss=0.2'));
  });

  it.each(['a?text=It+ends.', 'a?table=[[0.1]]', 'a?text=%2212%22'])(
    '%s keeps its last character',
    (link) => {
      expect(fragmentOf(link)).toBe(link);
    },
  );

  it.each(['', '#playground', 'https://example.org/lab/'])('"%s" opens the default example', (text) => {
    expect(loadLink(text).document.example).toBe(defaultExample.id);
  });
});

describe('invalid input', () => {
  it.each([
    ['damaged or truncated', link.slice(0, -20)],
    ['damaged or truncated', 'v2.'],
    ['link version: 3; expected 1 or 2', 'v3.abc'],
    ['example: "nope"; expected the id of an example, such as', 'playground?example=nope'],
    ['the nearest is "retry-storm"', 'playground?example=retry-strom'],
    ['link: "nope"; expected', '#nope'],
  ])('a link fails with: %s', (message, text) => {
    expect(() => loadLink(text)).toThrow(message);
  });

  it.each([
    ['the file is empty', ' '],
    ['not valid JSON', '{"scenario":'],
    ['agents: 0; expected', JSON.stringify({ ...gossip, agents: 0 })],
    ['version: 3; expected 2', encodeFile(document).replace('"version": 2', '"version": 3')],
    ['Pinned run 1: agents: -1; expected', encodeFile(document).replace('"agents": 20', '"agents": -1')],
    ['commands.0.time: -1; expected', encodeFile({ ...document, commands: [{ time: -1, do: 'heal' }] })],
  ])('a file fails with: %s', (message, text) => {
    expect(() => loadText(text, 'run.json')).toThrow(`run.json: ${message}`);
  });

  it('decompression stops at the limit', () => {
    const numbers = Array.from({ length: 20_000 }, (_, i) => `é${i}`);
    expect(unpackJson(packJson(numbers))).toEqual(numbers);
    expect(() => unpackJson(packJson(numbers), 100_000)).toThrow('at most 0.1 MB');
  });
});

describe('commands in question links', () => {
  it.each<[string, Command]>([
    ['crash_agent_3_at_12.5', { time: 12.5, do: 'crash', agent: 3 }],
    ['partition_groups_[0,1,1]_at_2', { time: 2, do: 'partition', groups: [0, 1, 1] }],
    ['set_path_network.loss_value_0.1_at_1', { time: 1, do: 'set', path: 'network.loss', value: 0.1 }],
    ['slow_from_1_to_2_value_10_at_1e-7', { time: 1e-7, do: 'slow', from: 1, to: 2, value: 10 }],
    ['place_cell_4_value_wall_at_1', { time: 1, do: 'place', cell: 4, value: 'wall' }],
    ['freeze_value_false_at_1', { time: 1, do: 'freeze', value: false }],
    ['set_path_faults.0.named_value_"7"_at_1', { time: 1, do: 'set', path: 'faults.0.named', value: '7' }],
    [
      'set_path_faults.0.named_value_"a\\u005fb"_at_1',
      { time: 1, do: 'set', path: 'faults.0.named', value: 'a_b' },
    ],
  ])('%s is read', (text, command) => {
    expect(parseCommand(text)).toEqual(command);
  });

  it.each(['', 'crash_agent_1', 'crash_agent_x_at_1', 'crash_at_-1', '_at_1', 'crash_time_1_at_2'])(
    '"%s" is refused',
    (text) => {
      expect(parseCommand(text)).toBeNull();
    },
  );
});

it('refuses a deeply nested field, in a file and in a link', () => {
  const nested = (depth: number): string =>
    `{"scenario":{},"pinned":[],"view":{"main":${'['.repeat(depth)}${']'.repeat(depth)}}}`;
  const message = 'view: nested too deeply; expected at most 200 levels';
  expect(() => loadText(nested(100_000), 'deep.json')).toThrow(`deep.json: ${message}`);
  for (const version of [1, 2])
    expect(() => loadLink(`v${version}.${packJson(JSON.parse(nested(300)))}`)).toThrow(message);
});
