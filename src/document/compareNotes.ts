/** Reads what the modules declare about the rows of Compare: a remark, a reason to give no result, or a weakness. */
import type { CompareNote, RowCondition, Weakness } from '../engine/contract/comparing.ts';
import { finderOf } from '../engine/contract/description.ts';
import type { Value } from '../engine/contract/params.ts';
import { holds } from '../engine/contract/prerequisites.ts';
import { profileOf } from '../engine/contract/profile.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { guaranteeOf } from './guarantee.ts';
import { familyAt, moduleAt, optionOf } from './options.ts';
import { type Catalog, findParameter, modulesOf, parametersOf, type ScenarioModule } from './parameters.ts';

/** A row of one of Compare's lists. */
export interface RowContext {
  /** The path of the list. */
  path: string;
  scenario: Scenario;
  /** The id of the measure that ranks the list, if it is known. */
  measure?: string;
}

const notesOf = ({ description: { profile, params } }: ScenarioModule): CompareNote[] =>
  [profile, ...Object.values(params)].flatMap((declaration) => declaration?.compareNotes ?? []);

function readSetting(catalog: Catalog, scenario: Scenario, path: string): Value | undefined {
  const family = familyAt(path);
  if (family) return scenario[family]?.id;
  return findParameter(catalog, scenario, path)?.value ?? optionOf(catalog, scenario, path);
}

/** Whether a row meets the conditions of one of a module's notes or weaknesses. */
function appliesTo(
  catalog: Catalog,
  { scenario, measure }: RowContext,
  module: ScenarioModule,
  { when = [], unless = [], measure: id }: Pick<CompareNote, 'when' | 'unless' | 'measure'>,
): boolean {
  function isMet(condition: RowCondition): boolean {
    const { key } = condition;
    const isOfModule = Object.hasOwn(module.description.params, key);
    const value = readSetting(catalog, scenario, isOfModule ? `${module.path}.${key}` : key);
    return value !== undefined && holds(condition, value);
  }
  const hasMeasure = id === undefined || measure === id || measure === `${module.path}.${id}`;
  return hasMeasure && when.every(isMet) && !unless.some(isMet);
}

const listNotes = (catalog: Catalog, row: RowContext): CompareNote[] =>
  modulesOf(catalog, row.scenario).flatMap((module) =>
    notesOf(module).filter((note) => note.lists.includes(row.path) && appliesTo(catalog, row, module, note)),
  );

/** The weaknesses that the list's compared module has in this row. */
export function listWeaknesses(catalog: Catalog, row: RowContext): Weakness[] {
  const module = moduleAt(catalog, row.scenario, row.path);
  return module?.description.profile?.weaknesses?.filter((one) => appliesTo(catalog, row, module, one)) ?? [];
}

/** The first idealization that the scenario's architecture makes at its settings, as a sentence. */
export function findAssumption(catalog: Catalog, scenario: Scenario): string | undefined {
  const { assumptions = [] } = profileOf(finderOf(catalog), scenario, 'architecture');
  return assumptions.find(({ when }) =>
    Object.keys(when).every((key) => readSetting(catalog, scenario, `architecture.${key}`) === when[key]),
  )?.text;
}

/** What a reader must know beside a row's result, in texts without a full stop. */
export function listRemarks(catalog: Catalog, row: RowContext): string[] {
  const notes = listNotes(catalog, row).flatMap(({ text, isUnranked }) => (isUnranked ? [] : text));
  const assumption = findAssumption(catalog, row.scenario);
  return assumption ? [...notes, assumption.replace(/\.$/, '')] : notes;
}

/** A majority outlasts one crash from 3 agents on, and one liar needs 3f + 1. */
const SMALLEST_GROUPS = { crashes: { agents: 3, fault: 'a crash' }, liars: { agents: 4, fault: 'a liar' } };

/** Consensus protocols are grouped by what they survive, which is nothing in too small a group. */
function explainTooFew(catalog: Catalog, { path, scenario }: RowContext): string | undefined {
  const guarantee = path === 'protocol' ? guaranteeOf(catalog, scenario) : undefined;
  if (!guarantee || guarantee === 'none') return undefined;
  const { agents, fault } = SMALLEST_GROUPS[guarantee];
  return scenario.agents < agents ? `Needs ${agents} agents to survive ${fault}` : undefined;
}

/** Why a row gets no result, if that is so. `present` is the scenario whose alternatives the list has. */
export function explainUnranked(catalog: Catalog, row: RowContext, present: Scenario): string | undefined {
  const escaped = modulesOf(catalog, present)
    .flatMap(parametersOf)
    .find(
      ({ path, param, value }) =>
        param.escape && value !== param.default && !findParameter(catalog, row.scenario, path),
    );
  return (
    escaped?.param.escape ??
    listNotes(catalog, row).find(({ isUnranked }) => isUnranked)?.text ??
    explainTooFew(catalog, row)
  );
}
