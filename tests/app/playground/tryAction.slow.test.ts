import { expect, it } from 'vitest';
import { runDifferences } from '../../../src/document/differences.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { applySettings, headingOf } from '../../../src/document/presentation.ts';
import { initialState } from '../../../src/app/playground/store/state.ts';
import { isApplied, wordSuggestion } from '../../../src/app/playground/store/tryAction.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { findExample } from './tweaks.ts';

const opened = { ...initialState, catalog: describeCatalog() };

it('every example offers its change until it has been made', () => {
  for (const { id, document, action = {} } of examples) {
    expect(isApplied({ ...opened, document }, action), id).toBe(false);
    if (action.crash) continue;
    const scenario = applySettings(document.scenario, action);
    expect(isApplied({ ...opened, document: { ...document, scenario } }, action), id).toBe(true);
  }
});

const { catalog } = opened;

it.each(examples)('Try in $id keeps the comparison, the title and the description', (example) => {
  const { document, action = {}, title, question, description } = example;
  const tried = reviseDocument(
    catalog,
    document,
    applySettings(document.scenario, action),
    document.commands,
  );
  const contrastsOf = (one: PlaygroundDocument): string[][] =>
    one.pinned.map((run) => runDifferences(catalog, run, one).map(({ path }) => path));
  expect(contrastsOf(tried)).toEqual(contrastsOf(document));
  expect(headingOf(catalog, tried)).toMatchObject({ title, question, description });
});

it.each(['architecture.coherency', 'architecture.lockShare'])(
  'says so if %s = 0 makes two runs equal',
  (path) => {
    const { document } = findExample('how-far');
    const edited = reviseDocument(
      catalog,
      document,
      applySettings(document.scenario, { set: { [path]: 0 } }),
    );
    expect(headingOf(catalog, edited).description).toBe(
      'Two of the compared runs now have the same settings.',
    );
  },
);

it.each([
  [{}, 'cut the infectious period to 1.2 s, so that R₀ is below 1'],
  [{ 'protocol.recoverySeconds': 1.2 }, 'cut the infectious period to 1.2 s, so that R₀ is below 1'],
  [{ 'protocol.recoverySeconds': 0.5 }, 'set the infectious period to 1.2 s, so that R₀ is below 1'],
  [{ 'protocol.contactRate': 3 }, 'cut the infectious period to 1.2 s'],
])('after the change %j, the suggestion is to %s', (set, expected) => {
  const { document, suggestion, action = {} } = findExample('sir-epidemic');
  const state = { ...opened, document: { ...document, scenario: applySettings(document.scenario, { set }) } };
  expect(wordSuggestion(state, suggestion, action)).toBe(expected);
});

it.each([
  ['double Agents to 32.', 'set Agents to 32'],
  ['halve Agents to 32.', 'set Agents to 32'],
  ['use 32 agents to see a queue.', 'use 32 agents to see a queue'],
])('once its slider has moved, “%s” becomes “%s”', (suggestion, expected) => {
  const { document } = findExample('how-far');
  const state = { ...opened, document: { ...document, scenario: { ...document.scenario, agents: 12 } } };
  expect(wordSuggestion(state, suggestion, { set: { agents: 32 } })).toBe(expected);
});

it('a crash stays applied when a shorter one of the same agent ends', () => {
  const commands: Command[] = [
    { time: 1, do: 'crash', agent: 1 },
    { time: 2, do: 'crash', agent: 1 },
    { time: 3, do: 'restart', agent: 1, since: 2, ends: 'crash' },
    { time: 4, do: 'restart', agent: 1, since: 1, ends: 'crash' },
  ];
  const document = { ...opened.document, commands };
  expect(
    [3, 4].map((appliedCommands) => isApplied({ ...opened, document, appliedCommands }, { crash: [1] })),
  ).toEqual([true, false]);
});

it('a crash is applied while all of its agents are down', () => {
  const commands: Command[] = [
    { time: 1, do: 'crash', agent: 1 },
    { time: 1, do: 'crash', agent: 2 },
    { time: 2, do: 'restart', agent: 0 },
    { time: 3, do: 'restart', agent: 2 },
  ];
  const document = { ...opened.document, commands };
  expect(
    [1, 2, 3, 4].map((appliedCommands) =>
      isApplied({ ...opened, document, appliedCommands }, { crash: [1, 2] }),
    ),
  ).toEqual([false, true, true, false]);
});
