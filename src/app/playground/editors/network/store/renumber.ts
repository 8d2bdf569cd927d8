/** Parameters and commands refer to agents by index. After an edit they must refer to the same agents, or be dropped. */
import type { RunSpec } from '../../../../../content/schema/document.ts';
import { type Command, namesMessage } from '../../../../../engine/contract/command.ts';
import type { NumberParam, Value } from '../../../../../engine/contract/params.ts';
import type { Scenario } from '../../../../../engine/contract/scenario.ts';
import {
  type Catalog,
  isSameValue,
  modulesOf,
  type Parameter,
  parametersOf,
  withValue,
} from '../../../../../document/parameters.ts';
import { type DrawnGraph, type GraphChange, indexAfter, nearestAgent } from './drawnGraph.ts';

const AGENT_FIELDS = ['agent', 'from', 'to'] as const;

interface Renumbered {
  value: Value;
  /** Says what became of a reference to a removed agent. */
  notice?: string;
}

const isAgent = (index: number, { agents }: DrawnGraph): boolean => index >= 0 && index < agents.length;

/** One agent's index. If it is removed, the parameter names agent 0, or nobody if its default is negative. */
function renumberIndex(param: NumberParam, agent: number, { edit, after }: GraphChange): Renumbered {
  // -1 for the removed agent.
  const index = indexAfter(edit, agent);
  if (index >= 0) return { value: index };
  const fallback = Math.min(0, param.default);
  const name = fallback < 0 ? 'no longer set' : `now ${after.agents[fallback].name}`;
  return { value: fallback, notice: `“${param.label}” is ${name}.` };
}

/** A list of indices, such as "0, 3". */
function renumberList({ param, value }: Parameter, { edit, before }: GraphChange): Renumbered {
  const numbers = (String(value).match(/\d+/g) ?? []).map(Number);
  const listed = numbers.filter((agent) => isAgent(agent, before));
  const kept = listed.map((agent) => indexAfter(edit, agent)).filter((agent) => agent >= 0);
  if (isSameValue(listed, kept)) return { value };
  const outcome = kept.length > 0 ? 'no longer lists it' : 'is now empty';
  return {
    value: kept.join(', '),
    notice: kept.length < listed.length ? `“${param.label}” ${outcome}.` : undefined,
  };
}

/** A table's row without one agent's column. A short row repeats, so it is first written out to `length` columns. */
function withoutColumn(row: readonly number[], column: number, length: number): readonly number[] {
  if (row.length <= 1) return row;
  return Array.from({ length }, (_, agent) => row[agent % row.length]).toSpliced(column, 1);
}

/** Updates a parameter that holds one agent's index, a list of indices, or a table with a column per agent. */
function renumberValue(parameter: Parameter, change: GraphChange): Renumbered {
  const { param, value } = parameter;
  const { edit, before } = change;
  if (param.kind === 'number' && isAgent(Number(value), before))
    return renumberIndex(param, Number(value), change);
  const isList = param.kind === 'text' && /^[\d\s,]*$/.test(String(value));
  if (isList) return renumberList(parameter, change);
  if (param.kind === 'table' && typeof value === 'object' && edit.kind === 'remove') {
    const length = Math.min(before.agents.length, param.maxColumns);
    return { value: value.map((row) => withoutColumn(row, edit.agent, length)) };
  }
  return { value };
}

function renumberScenario(catalog: Catalog, scenario: Scenario, change: GraphChange) {
  const notices: string[] = [];
  let result = scenario;
  for (const parameter of modulesOf(catalog, scenario).flatMap(parametersOf)) {
    if (!parameter.param.refersToAgents) continue;
    const { value, notice } = renumberValue(parameter, change);
    if (!isSameValue(value, parameter.value)) result = withValue(result, parameter.path, value);
    if (notice) notices.push(notice);
  }
  return { scenario: result, notices };
}

/** The command with its agents renumbered, or null if its agent, link or message may no longer exist. */
function renumberCommand(command: Command, { edit, before }: GraphChange): Command | null {
  if (edit.kind === 'rename') return command;
  if (command.path?.startsWith('topology.') || (edit.kind === 'clear' && command.do === 'heal')) return null;
  // A message is identified by its arrival time, which may differ on the new graph.
  if (namesMessage(command)) return null;
  const { from, to, groups } = command;
  if (edit.kind === 'unlink' && [from, to].includes(edit.from) && [from, to].includes(edit.to)) return null;
  const result = { ...command };
  for (const field of AGENT_FIELDS) {
    const agent = command[field];
    if (agent === undefined) continue;
    result[field] = indexAfter(edit, agent);
    if (result[field] < 0) return null;
  }
  if (!groups) return result;
  // A partition lists each agent's side. A new agent joins the side of its neighbour.
  result.groups = groups.filter((_, agent) => indexAfter(edit, agent) >= 0);
  if (edit.kind === 'add') result.groups = [...groups, groups[edit.linkTo ?? nearestAgent(before, edit.at)]];
  return result.groups.length > 0 ? result : null;
}

/** A run whose references to agents follow an edit, and sentences about those that could not. */
export function renumberRun(
  catalog: Catalog,
  run: RunSpec,
  change: GraphChange,
): RunSpec & { notices: string[] } {
  const { scenario, notices } = renumberScenario(catalog, run.scenario, change);
  const commands = run.commands.flatMap((command) => renumberCommand(command, change) ?? []);
  const dropped = run.commands.length - commands.length;
  if (dropped === 1) notices.push('Deleted 1 action on the timeline that no longer applies.');
  if (dropped > 1) notices.push(`Deleted ${dropped} actions on the timeline that no longer apply.`);
  return { scenario, commands, notices };
}
