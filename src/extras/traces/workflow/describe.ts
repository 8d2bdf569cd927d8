/** The wording of a learned workflow, which the page and the command line share. */
import { formatNumber, formatQuantity } from '../../../engine/contract/format.ts';
import { type Amount, type Branch, START, type Workflow } from '../../../engine/contract/workflow.ts';
import type { ServerLaw } from '../../../engine/modules/environments/workloads/workflow/server.ts';
import { listSome } from '../../../input/report.ts';
import { formatInteger } from '../display.ts';
import { round } from '../values.ts';
import type { WorkRule } from './nodes.ts';

export const LIMITS_OF_PREDICTION =
  'The method was checked with real frameworks against a mock model, not a real one. It does not predict the quality of answers.';

/** What was learned about one node, as text. A law gives the typical value per call. */
export interface NodeLaws {
  node: string;
  copies: string;
  input: string;
  output: string;
  seconds: string;
  failures: string;
  next: string;
}

const LAW_COLUMNS: readonly { key: keyof NodeLaws; label: string }[] = [
  { key: 'node', label: 'Node' },
  { key: 'copies', label: 'Copies' },
  { key: 'input', label: 'Input tokens' },
  { key: 'output', label: 'Output tokens' },
  { key: 'seconds', label: 'Seconds' },
  { key: 'failures', label: 'Failures' },
  { key: 'next', label: 'Next' },
];

/** The columns in which some node has an entry. */
export const listLawColumns = (nodes: readonly NodeLaws[]): typeof LAW_COLUMNS =>
  LAW_COLUMNS.filter(({ key }) => nodes.some((node) => node[key] !== ''));

/** A fitted number has three significant digits, however large it is. */
const formatFitted = (value: number): string => formatNumber(round(value));

/** One term of a law, such as "2 × input" or "output / 50". `Law.per` in the contract lists the terms. */
function formatTerm(term: string, coefficient: number): string {
  if (term === '1/width') return `${formatFitted(coefficient)} / width`;
  const name = term.replace(/\/width$/, ' / width');
  if (round(coefficient) === 1) return name;
  // A small coefficient, such as seconds per token, reads better as a division by tokens per second.
  if (coefficient < 0.1) return `${name} / ${formatFitted(1 / coefficient)}`;
  return `${formatFitted(coefficient)} × ${name}`;
}

/** A constant or a linear formula, such as "0.4 + output / 50". */
function formatLaw(amount: Amount | undefined): string {
  if (amount === undefined) return '';
  const { base = 0, per = {} } = typeof amount === 'number' ? { base: amount } : amount;
  const terms = Object.entries(per).flatMap(([term, value]) => (value > 0 ? formatTerm(term, value) : []));
  if (base > 0 || terms.length === 0) terms.unshift(formatFitted(base));
  return terms.join(' + ');
}

/** A branch with probability 0 is taken only when the others have reached their bounds (`atMost`). */
function formatBranch({ to, p, atMost }: Branch): string {
  const details: string[] = [];
  if (p !== undefined) details.push(p > 0 ? formatQuantity(100 * p, '%') : 'at the bound');
  if (atMost !== undefined) details.push(`at most ${atMost}×`);
  return `${to.join(' and ')}${details.length > 0 ? ` (${details.join(', ')})` : ''}`;
}

export function describeNodes({ nodes }: Workflow): NodeLaws[] {
  // The start node gets no row if it has a single successor.
  const hasPlainStart = nodes[START].next?.flatMap(({ to }) => to).length === 1;
  const shown = Object.entries(nodes).filter(([name]) => name !== START || !hasPlainStart);
  return shown.map(([name, { copies = 1, input, output, seconds, failure, join, next = [] }]) => ({
    node: join ? `${name} (after ${join.join(' and ')})` : name,
    copies: name === START ? '' : String(copies),
    input: formatLaw(input),
    output: formatLaw(output),
    seconds: formatLaw(seconds),
    failures: failure ? formatQuantity(100 * failure.p, '%') : '',
    next: next.map(formatBranch).join(' or '),
  }));
}

export function describeServer({ prefillMs, slowdownMs }: ServerLaw): string {
  const effects = [
    prefillMs > 0 && `${formatFitted(prefillMs)} ms per token of its own input`,
    slowdownMs > 0 && `${formatFitted(slowdownMs)} ms per token that both write`,
  ].filter(Boolean);
  return `The seconds are those of a call alone. Each call beside it adds ${effects.join(', and ') || 'nothing'}.`;
}

/** Names the recorded runs (the pilot). A width is the number of parallel copies in a fan-out. */
export function describePilot(runCount: number, widths: readonly number[], work?: WorkRule): string {
  const runs = `Learned from ${formatInteger(runCount)} runs`;
  if (widths.length === 0) return `${runs}, which have no fan-out.`;
  // "1, 2, 4" becomes "1, 2 and 4".
  const listed = listSome(widths).replace(/, (\d+)$/, ' and $1');
  const rule = work && `, assuming a fixed ${work === 'total' ? 'total of work' : 'amount of work per copy'}`;
  return `${runs} at ${widths.length > 1 ? 'widths' : 'width'} ${listed}${rule ?? ''}.`;
}
