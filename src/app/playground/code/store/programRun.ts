/** Builds the document in which a program from the Code tab runs: its scenario, commands, sliders and charts. */
import type { PlaygroundDocument, ViewSettings } from '../../../../content/schema/document.ts';
import { PROGRAM_ID, type Program } from '../../../../engine/contract/program.ts';
import type { Choice, Scenario } from '../../../../engine/contract/scenario.ts';
import { checkValue } from '../../../../engine/contract/values.ts';
import type { Starter } from '../../../../programs/starters.ts';
import {
  type Catalog,
  findParameter,
  isSameValue,
  modulesOf,
  ownerOf,
} from '../../../../document/parameters.ts';
import { chartsOf, controlsOf } from '../../../../document/presentation.ts';
import { reviseDocument } from '../../../../document/revise.ts';

const MIN_CHARTS = 2;

/**
 * Whether a protocol program has no use for the updates that the "facts" environment creates for it to spread. A
 * program that handles them has an `onUpdate` hook, and only then a "duplicates" metric.
 */
function ignoresUpdates(catalog: Catalog, scenario: Scenario): boolean {
  const protocol = modulesOf(catalog, scenario).find(({ path }) => path === 'protocol');
  return (
    scenario.environment.id === 'facts' &&
    !protocol?.description.metrics.some(({ id }) => id === 'duplicates')
  );
}

/** Makes the "facts" environment create updates only if the protocol handles them. */
function withUpdatesIfHandled(catalog: Catalog, scenario: Scenario): Scenario {
  const { environment } = scenario;
  if (environment.id !== 'facts') return scenario;
  const updates = !ignoresUpdates(catalog, scenario);
  if (updates === (environment.updates ?? true)) return scenario;
  return { ...scenario, environment: { ...environment, updates } };
}

/** Replaces a module with a program. A slider keeps its value unless the program has changed its default. */
export function withProgram(catalog: Catalog, scenario: Scenario, { family, source }: Program): Scenario {
  const choice: Choice = { id: PROGRAM_ID, source };
  const replaced = { ...scenario, [family]: choice };
  for (const [key, value] of Object.entries(scenario[family] ?? {})) {
    const oldParam = findParameter(catalog, scenario, `${family}.${key}`)?.param;
    const newParam = findParameter(catalog, replaced, `${family}.${key}`)?.param;
    if (!newParam || !isSameValue(oldParam?.default, newParam.default)) continue;
    const isValid = checkValue(newParam, value, key) === null;
    if (isValid) choice[key] = value;
  }
  return family === 'protocol' ? withUpdatesIfHandled(catalog, replaced) : replaced;
}

/** For a protocol that spreads no updates, whose coverage would stay at 0: its own first metric, and its messages. */
function chartsWithoutCoverage(charts: readonly string[], metrics: readonly { id: string }[]): string[] {
  const kept = charts.filter((chart) => !chart.includes('environment.'));
  const own = kept.some((chart) => chart.includes('protocol.')) ? [] : metrics.slice(0, 1);
  const candidates = new Set([...own.map(({ id }) => `protocol.${id}`), ...kept, 'rate:world.sent']);
  return [...candidates].slice(0, Math.max(MIN_CHARTS, kept.length));
}

/** Shows the editor, with the program's sliders and charts that suit it. */
function withEditor(catalog: Catalog, document: PlaygroundDocument, { family }: Program): PlaygroundDocument {
  const { scenario } = document;
  const { sliders = [], metrics = [] } =
    modulesOf(catalog, scenario).find(({ path }) => path === family)?.description ?? {};
  const kept = controlsOf(catalog, document).filter((path) => findParameter(catalog, scenario, path));
  const controls = [...new Set([...kept, ...sliders.map((key) => `${family}.${key}`)])];
  const view: ViewSettings = { ...document.view, main: 'code', controls };
  if (family === 'protocol' && ignoresUpdates(catalog, scenario))
    view.charts = chartsWithoutCoverage(chartsOf(catalog, document), metrics);
  return { ...document, view };
}

/**
 * The current run with a new version of its program, whose slider values come from `settings`. If the run already
 * had a program, its faults are kept, so that a fix meets the same ones.
 */
export function reviseProgram(
  catalog: Catalog,
  document: PlaygroundDocument,
  settings: Scenario,
  program: Program,
): PlaygroundDocument {
  const { family } = program;
  const wasProgram = document.scenario[family]?.id === PROGRAM_ID;
  const scenario = withProgram(catalog, { ...document.scenario, [family]: settings[family] }, program);
  // Live changes of the program's own sliders are dropped, since `settings` has their values.
  const commands = wasProgram ? document.commands.filter(({ path = '' }) => ownerOf(path) !== family) : [];
  const revised = reviseDocument(catalog, document, scenario);
  const view = wasProgram ? { ...revised.view, ...document.view, time: undefined } : revised.view;
  return withEditor(catalog, { ...revised, commands, view }, program);
}

/** A starter's own scenario, with this version of its program. */
export function starterDocument(catalog: Catalog, starter: Starter, program: Program): PlaygroundDocument {
  const { scenario, charts, check, pace } = starter;
  const document = { scenario: withProgram(catalog, scenario, program), commands: [], pinned: [] };
  return withEditor(catalog, { ...document, view: { charts, check, pace } }, program);
}
