/** The numbers of a workflow's node that the page can edit. */
import { parseTypedNumber } from '../../../../common/store/typedNumber.ts';
import {
  type Amount,
  type AssumableField,
  type Branch,
  MAX_CALLS,
  MAX_COPIES,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../../../../engine/contract/workflow.ts';
import { withContext } from '../../../../../input/report.ts';
import { formatNumber } from '../../../../common/format.ts';
import { parseQuantity } from '../../../../common/store/quantity.ts';
import { asLaw, dividesByWidth, withCopies } from '../../../../../input/workflow/copies.ts';

const MAX_SECONDS = 86_400;
const MAX_TOKENS = 10_000_000;
const MAX_PRICE = 10_000;
const SHOWN_DIGITS = 4;

type AmountKey = 'seconds' | 'input' | 'output';

export interface NodeField {
  label: string;
  text: string;
  /** The unit, and the terms that a law adds to the number. */
  suffix: string;
  /** The value was neither measured nor given by the user. Setting it ends that. */
  isAssumed: boolean;
  /** It stands in the node's row, and not among the details. */
  isInRow?: boolean;
  /** The workflow with this field set. Throws a RangeError if the text is not a value that it can have. */
  set(text: string): Workflow;
}

interface FieldSpec {
  /** The name under which the node's `assumed` lists this field. */
  key?: AssumableField;
  label: string;
  isInRow?: boolean;
  value: number | string;
  suffix?: string;
  min?: number;
  max: number;
  isWhole?: boolean;
  /** A word that is accepted besides numbers, and the change that it makes. */
  word?: { text: string; change: Partial<WorkflowNode> };
  change(value: number): Partial<WorkflowNode>;
}

/** One term of a fitted law, with its sign: "+ 3 × width", "− input" or "+ 20 ÷ width". */
function formatTerm(term: string, factor: number): string {
  const sign = factor < 0 ? '−' : '+';
  const size = formatNumber(Math.abs(factor));
  if (term === '1/width') return `${sign} ${size} ÷ width`;
  return size === '1' ? `${sign} ${term}` : `${sign} ${size} × ${term}`;
}

/** An amount is a number, or a law with a base and further terms. Only the base can be edited. */
function amountField(key: AmountKey, label: string, amount: Amount = 0): FieldSpec {
  const { base = 0, per = {}, variation = 0 } = asLaw(amount);
  const terms = Object.entries(per).map(([term, factor]) => formatTerm(term, factor));
  const spread = variation > 0 ? [`± ${formatNumber(100 * variation)}%`] : [];
  const max = key === 'seconds' ? MAX_SECONDS : MAX_TOKENS;
  return {
    key,
    label,
    value: base,
    suffix: [...terms, ...(key === 'seconds' ? ['s'] : []), ...spread].join(' '),
    // The intercept of a fitted line can be negative.
    min: terms.length > 0 ? -max : 0,
    max,
    change: (value) => ({ [key]: typeof amount === 'number' ? value : { ...amount, base: value } }),
  };
}

/** Copies that divide a job have an amount for all of them, and one that each call adds. A row shows a plain time. */
function amountFields(node: WorkflowNode, key: AmountKey, label: string): FieldSpec[] {
  const law = asLaw(node[key]);
  if (!dividesByWidth(node)) {
    const isPlain = Object.keys(law.per ?? {}).length === 0;
    return [{ ...amountField(key, label, node[key]), isInRow: key === 'seconds' && isPlain }];
  }
  const { '1/width': shared = 0, ...per } = law.per ?? {};
  const perCall = amountField(key, `${label} per call`, { ...law, per });
  return [
    {
      ...amountField(key, `${label} of the job`, shared),
      isInRow: key === 'seconds',
      change: (value) => ({ [key]: { ...law, per: { ...per, '1/width': value } } }),
    },
    { ...perCall, change: (base) => ({ [key]: { ...law, base } }) },
  ];
}

/** Branches without a probability share equally what the others leave. */
function probabilitiesOf(next: readonly Branch[]): number[] {
  const stated = next.reduce((sum, { p = 0 }) => sum + p, 0);
  const open = next.filter(({ p }) => p === undefined).length;
  return next.map(({ p }) => p ?? Math.max(0, 1 - stated) / open);
}

/** The other branches share the rest in their present proportions. */
export function withProbability(next: readonly Branch[], index: number, p: number): Branch[] {
  const before = probabilitiesOf(next);
  const others = before.reduce((sum, one, i) => (i === index ? sum : sum + one), 0);
  const shareOf = (i: number): number => (others > 0 ? before[i] / others : 1 / (next.length - 1));
  return next.map((branch, i) => ({
    ...branch,
    p: Number((i === index ? p : (1 - p) * shareOf(i)).toPrecision(6)),
  }));
}

function branchFields(next: readonly Branch[]): FieldSpec[] {
  // A check's verdict decides on its branch, and chance only among the others.
  const drawn = next.filter(({ ifRejected }) => !ifRejected);
  function withChance(branch: Branch, p: number): Branch[] {
    const changed = withProbability(drawn, drawn.indexOf(branch), p);
    return next.map((one) => (one.ifRejected ? one : changed[drawn.indexOf(one)]));
  }
  return next.flatMap((branch, index) => {
    const [first, ...others] = branch.to;
    const targets = others.length > 0 ? `${first} and ${others.length} more` : first;
    const fields: FieldSpec[] = [];
    if (drawn.length > 1 && !branch.ifRejected)
      fields.push({
        key: 'next',
        label: `To ${targets}`,
        value: 100 * probabilitiesOf(drawn)[drawn.indexOf(branch)],
        suffix: branch.label ? `% (${branch.label})` : '%',
        max: 100,
        change: (percent) => ({ next: withChance(branch, percent / 100) }),
      });
    if (branch.atMost !== undefined)
      fields.push({
        key: 'loop',
        label: `To ${targets} at most`,
        value: branch.atMost,
        suffix: 'times',
        max: MAX_CALLS,
        isWhole: true,
        change: (atMost) => ({ next: next.with(index, { ...branch, atMost }) }),
      });
    return fields;
  });
}

/** The scenario's values, which apply to a node without its own. */
export interface NodeDefaults {
  failureRate: number;
  price: { input: number; output: number };
}

/** The prices are those of the cheap model. */
const priceFields = ({ price }: WorkflowNode, defaults: NodeDefaults): FieldSpec[] =>
  (['input', 'output'] as const).map((side) => ({
    label: side === 'input' ? 'Input price' : 'Output price',
    value: price === null ? '' : (price ?? defaults.price)[side],
    suffix: '$/M',
    max: MAX_PRICE,
    change: (dollars) => ({ price: { ...(price ?? defaults.price), [side]: dollars } }),
  }));

const callFields = (node: WorkflowNode, defaults: NodeDefaults): FieldSpec[] => [
  ...amountFields(node, 'seconds', 'Time'),
  ...amountFields(node, 'input', 'Input tokens'),
  ...amountFields(node, 'output', 'Output tokens'),
  ...(node.tool ? [] : priceFields(node, defaults)),
  {
    key: 'failure',
    label: 'Failure rate',
    value: 100 * (node.failure?.p ?? defaults.failureRate),
    suffix: '%',
    max: 100,
    change: (percent) => ({ failure: { ...node.failure, p: percent / 100 } }),
  },
  {
    key: 'copies',
    label: 'Number of copies',
    value: node.copies ?? 1,
    suffix: node.copies === 'width' ? 'or a number' : 'or “width”',
    min: 1,
    max: MAX_COPIES,
    isWhole: true,
    word: { text: 'width', change: withCopies(node, { copies: 'width' }) },
    change: (copies) => withCopies(node, { copies }),
  },
];

function readChange(
  { key, label, min = 0, max, isWhole, word, change }: FieldSpec,
  text: string,
): Partial<WorkflowNode> {
  const typed = text.trim().toLowerCase();
  if (typed === word?.text) return word.change;
  if (key === 'seconds')
    // A bare number takes the unit in which the last argument is displayed. 1 makes that seconds, as the field shows.
    return change(withContext(label, () => parseQuantity(typed, { min, max, unit: 's' }, 1)));
  const value = parseTypedNumber(typed.replace(/%$/, ''), { isWhole });
  if (value >= min && value <= max && (!isWhole || Number.isInteger(value))) return change(value);
  const expected = `${word ? `"${word.text}" or ` : ''}${isWhole ? 'a whole number' : 'a number'}`;
  throw new RangeError(`${label}: "${text}"; expected ${expected} from ${min} to ${max}`);
}

export function listNodeFields(workflow: Workflow, name: string, defaults: NodeDefaults): NodeField[] {
  const { assumed = [], ...node } = workflow.nodes[name];
  // The start and an instant node make no call, so they have only their branches.
  const isWork = name !== START && !node.instant;
  const specs = [...(isWork ? callFields(node, defaults) : []), ...branchFields(node.next ?? [])];
  return specs.map((spec) => {
    const { key, label, isInRow, value, suffix = '' } = spec;
    const stillAssumed = assumed.filter((other) => other !== key);
    return {
      label,
      text:
        typeof value === 'number' && !Number.isInteger(value)
          ? String(Number(value.toPrecision(SHOWN_DIGITS)))
          : String(value),
      suffix,
      isInRow,
      isAssumed: assumed.some((one) => one === key),
      set(text) {
        const edited = {
          ...node,
          ...readChange(spec, text),
          ...(stillAssumed.length > 0 && { assumed: stillAssumed }),
        };
        return { ...workflow, nodes: { ...workflow.nodes, [name]: edited } };
      },
    };
  });
}
