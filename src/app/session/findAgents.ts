/** Finds agents by the names that the user types, and converts between lists of names and lists of indices. */
import { hasDefaultForm } from '../../engine/contract/agentNames.ts';
import type { RunData } from './runData.ts';

export const listAgentNames = (data: RunData): readonly string[] =>
  data.recording.names ?? Array.from({ length: data.n }, (_, agent) => data.agentName(agent));

const WORD_SEPARATORS = [' ', '-', '_', '.'];

const isNumber = (text: string): boolean => /^\d+$/.test(text);
const hasOnlyNumbers = (list: string): boolean => /^[\d\s,]*$/.test(list);

/** Without case, accents and extra spaces. */
const simplify = (text: string): string =>
  text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replace(/\s+/g, ' ').trim();

/** As `simplify`, but "Agent 7" also becomes "7". */
const canonicalName = (name: string): string => simplify(name).replace(/^agent (?=\d+$)/, '');

/** The agent with this name, or -1. "7" also finds "Agent 7" or the only "Client 7", but never goes by index. */
export function findAgentByName(names: readonly string[], typed: string): number {
  const exact = names.indexOf(typed.trim());
  if (exact >= 0) return exact;
  const wanted = canonicalName(typed);
  const agent = names.findIndex((name) => canonicalName(name) === wanted);
  if (agent >= 0 || !isNumber(wanted)) return agent;
  const endsInNumber = (name: string): boolean => name.endsWith(` ${wanted}`);
  return names.filter(endsInNumber).length === 1 ? names.findIndex(endsInNumber) : -1;
}

/** The agent with this name, followed by those with a word that starts with it. */
export function searchAgents(names: readonly string[], query: string, limit: number): number[] {
  const wanted = simplify(query);
  const exact = wanted === '' ? -1 : findAgentByName(names, query);
  const found = exact < 0 ? [] : [exact];
  // One letter would match too many agents.
  if (wanted.length < 2) return found;
  for (let agent = 0; agent < names.length && found.length < limit; agent++) {
    // Default names are skipped, because "Agent" would match them all.
    if (agent === exact || hasDefaultForm(names[agent])) continue;
    const name = simplify(names[agent]);
    const startsWord =
      name.startsWith(wanted) || WORD_SEPARATORS.some((separator) => name.includes(separator + wanted));
    if (startsWord) found.push(agent);
  }
  return found;
}

/** Throws a RangeError if no agent has this name. */
export function parseAgent(names: readonly string[], typed: string): number {
  const agent = findAgentByName(names, typed);
  if (agent >= 0) return agent;
  throw new RangeError(`"${typed.trim().slice(0, 60)}"; expected the name of an agent, such as ${names[0]}`);
}

/** Turns indices such as "0, 3" into names. A role, such as "leader", stays as it is. */
export function formatAgentList(names: readonly string[], list: string): string {
  if (!hasOnlyNumbers(list)) return list;
  return (list.match(/\d+/g) ?? []).map((index) => names[Number(index)] ?? index).join(', ');
}

/** Reverses `formatAgentList`. A single word that names no agent is taken for a role. */
export function parseAgentList(names: readonly string[], typed: string): string {
  const isRole = !/[\d,]/.test(typed) && findAgentByName(names, typed) < 0;
  if (isRole) return typed.trim();
  // Spaces separate numbers, but can be part of a name.
  const separator = hasOnlyNumbers(typed) ? /[\s,]/ : ',';
  const parts = typed.split(separator).filter((part) => part.trim() !== '');
  const agents: number[] = [];
  while (parts.length > 0) {
    // A name may itself contain commas, so the longest run of parts that names an agent is taken.
    let length = parts.length;
    while (length > 1 && findAgentByName(names, parts.slice(0, length).join()) < 0) length--;
    agents.push(parseAgent(names, parts.splice(0, length).join()));
  }
  return agents.join(', ');
}
