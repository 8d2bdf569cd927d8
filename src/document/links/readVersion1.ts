/**
 * Reads version 1 links and files: `{ scenario, commands, beside, time, view }`. `beside` lists variants of the
 * main run, each of which states only the modules and parameters in which it differs. They become pinned runs:
 * `beside: { label: 'Vote', variants: [{ label: 'Debate', architecture: { id: 'decentralized' } }] }`.
 */
import type { Command } from '../../engine/contract/command.ts';
import { type Choice, type Scenario, single, type SingleFamily } from '../../engine/contract/scenario.ts';
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { validateCommand } from '../../engine/kernel/validateCommand.ts';
import { openWorld } from '../../engine/open.ts';
import { parseScenario } from '../../engine/scenario/parse.ts';
import type { LoadedDocument, PinnedRun, RunSpec } from '../../content/schema/document.ts';
import { optionalList, optionalText, requireObject } from './fields.ts';
import { migrateScenario } from './migrations/index.ts';
import { acceptsValue, findModule, upgradeChoice, upgradeCommands } from './migrations/parameters.ts';
import { MAX_STORED_RUNS, readDocument } from './readDocument.ts';

/** Architecture parameters whose meaning depends on the architecture, so variants did not inherit them. */
const UNSHARED = [
  'id',
  'iterations',
  'rounds',
  'debateRounds',
  'peerRounds',
  'levels',
  'merging',
  'assigning',
  'choices',
];

/** Layouts by their version 1 name. The others are chosen from the topology. */
const LAYOUTS = new Map<unknown, string>([
  ['force', 'force'],
  ['clusters', 'force'],
  ['ring', 'ring'],
  ['grid', 'grid'],
  ['layers', 'layered'],
]);

const TEAM_MODEL_CHANGED =
  'The team model has changed since format version 1 (budgets now count thousands of tokens, not turns), so results may differ.';

/** Whether a variant inherited a parameter from the main run even though it chose another module. */
const isShared = (family: string, key: string): boolean =>
  family === 'architecture' && !UNSHARED.includes(key);

/** A variant's module, with the parameters that it inherits from the main run, such as the budget. */
function mergeChoice(family: SingleFamily, main: Choice | undefined, own: JsonObject): JsonObject {
  if (main?.id === own.id) return { ...main, ...own };
  const params = findModule(family, own.id)?.params ?? {};
  const isAccepted = (key: string, value: unknown): boolean => {
    // An old parameter may have been replaced by several, which the variant's module must all accept.
    const { id: _id, ...successors } = upgradeChoice(family, family, { id: own.id, [key]: value }, []);
    return Object.entries(successors).every(([name, next]) => acceptsValue(params, name, next));
  };
  const inherited = Object.entries(main ?? {}).filter(
    ([key, value]) => isShared(family, key) && isAccepted(key, value),
  );
  return { ...Object.fromEntries(inherited), ...own };
}

/**
 * Commands reached every variant in which they were valid, except those that set a parameter of a module that the
 * variant states, unless the variant inherited that parameter.
 */
function commandsForVariant(
  commands: readonly Command[],
  variant: JsonObject,
  scenario: Scenario,
): Command[] {
  const migrated = migrateScenario(scenario);
  if (commands.length === 0 || !parseScenario(migrated).ok) return [];
  const world = openWorld(migrated);
  return commands.filter((command) => {
    const [family, key] = (command.path ?? '').split('.');
    const own = variant[family];
    const setsOwnParameter = isObject(own) && (Object.hasOwn(own, key) || !isShared(family, key));
    if (setsOwnParameter) return false;
    return upgradeCommands(scenario, [command], []).every(
      (current) => validateCommand(world, current) === null,
    );
  });
}

function readVariant(json: unknown, path: string, main: RunSpec): PinnedRun {
  const variant = requireObject(json, path);
  const { label, ...overrides } = variant;
  for (const family of single) {
    if (variant[family] === undefined) continue;
    const own = requireObject(variant[family], `${path}.${family}`);
    overrides[family] = mergeChoice(family, main.scenario[family], own);
  }
  const scenario = { ...main.scenario, ...overrides };
  const name = optionalText(label, `${path}.label`);
  return {
    ...(name !== undefined && { label: name }),
    linked: true,
    scenario,
    commands: commandsForVariant(main.commands, variant, scenario),
  };
}

export function readVersion1({ beside = {}, time, view = {}, ...rest }: JsonObject): LoadedDocument {
  const comparison = requireObject(beside, 'beside');
  const variants = optionalList(comparison.variants, 'beside.variants', MAX_STORED_RUNS);
  const settings = requireObject(view, 'view');
  const { document, notices } = readDocument({
    ...rest,
    label: comparison.label,
    view: {
      ...settings,
      layout: LAYOUTS.get(settings.layout),
      time,
      ...(variants.length > 0 && { main: 'compare' }),
    },
  });
  const pinned = variants.map((variant, i) => readVariant(variant, `beside.variants.${i}`, document));
  if (document.scenario.environment?.id === 'tasks') notices.push(TEAM_MODEL_CHANGED);
  return { document: { ...document, pinned }, notices };
}
