/**
 * The multiple-choice settings of a workflow's node: its model, its copies and its control flow. An import guesses
 * them and lists the guesses in the node's `assumed`. Choosing an option confirms it.
 */
import {
  type AssumableField,
  type Model,
  START,
  type Work,
  type Workflow,
  type WorkflowNode,
  works,
} from '../../../../../engine/contract/workflow.ts';
import { hasCopies } from '../../../../../engine/contract/workflowRates.ts';
import { type WorkKind, withWorkKind, workKindOf } from '../../../../../input/workflow/nodeKinds.ts';
import {
  listWriters,
  readsOutputs,
  renameOutputs,
  withOutputsRead,
} from '../../../../../input/workflow/predecessors.ts';
import { findReached, runsOut, withNode } from '../../../../../input/workflow/wiring.ts';
import { withCopies } from '../../../../../input/workflow/copies.ts';
import { type ChoiceSpec, listFlowChoices, type OptionSpec } from './flowChoices.ts';
import { withCheck, withWork } from './meaning.ts';
import { listMeaningChoices } from './meaningChoices.ts';

interface NodeOption {
  label: string;
  isChosen: boolean;
  /** The workflow with this option. Choosing the present one only confirms it. */
  choose(): Workflow;
}

export interface NodeChoice extends Omit<ChoiceSpec, 'options'> {
  isAssumed: boolean;
  options: NodeOption[];
}

/** One choice for the node's kind and, if that is a model call, its model. */
function modelChoice(workflow: Workflow, name: string): ChoiceSpec {
  const node = workflow.nodes[name];
  function option(label: string, kind: WorkKind, model?: Model): OptionSpec {
    const apply = (): Workflow => {
      const before = kind === 'none' && node.check ? withCheck(workflow, name, undefined) : workflow;
      return withNode(before, name, { ...withWorkKind(before.nodes[name], kind), model });
    };
    return {
      label,
      isChosen: kind === workKindOf(node) && (model ?? 'cheap') === (node.model ?? 'cheap'),
      apply,
    };
  }
  const options = [
    option('Cheap', 'model'),
    option('Strong', 'model', 'strong'),
    option('Tool', 'tool'),
    option('No work', 'none'),
  ];
  return { key: 'kind', label: 'Model', isInRow: true, options };
}

const WORK_LABELS: Record<Work, string> = {
  each: 'A task each',
  total: 'Divide one job',
  vote: 'Vote',
  best: 'Offer choices',
};

function workChoice(workflow: Workflow, name: string): ChoiceSpec {
  const node = workflow.nodes[name];
  const isOpen = node.ask?.includes('copies');
  const options = works.map((work) => ({
    label: WORK_LABELS[work],
    isChosen: !isOpen && work === (node.work ?? 'each'),
    apply: () => withWork(workflow, name, work),
  }));
  const key = node.assumed?.includes('meeting') ? 'meeting' : 'copies';
  return { key, topic: 'copies', label: 'Copies', isInRow: true, options };
}

function readingChoice(workflow: Workflow, name: string): ChoiceSpec[] {
  const node = workflow.nodes[name];
  const writers = listWriters(workflow.nodes, name);
  if (node.tool || writers.length === 0) return [];
  const reads = readsOutputs(node);
  const apply = (): Workflow =>
    withNode(
      workflow,
      name,
      reads
        ? { ...node, input: renameOutputs(node.input ?? 0, () => undefined) }
        : withOutputsRead(workflow.nodes, name, writers),
    );
  const options = [
    { label: 'No', isChosen: !reads, apply },
    { label: 'Yes', isChosen: reads, apply },
  ];
  return [{ label: 'Reads its predecessors’ output', options }];
}

function fanOutChoice(workflow: Workflow, name: string): ChoiceSpec {
  const node = workflow.nodes[name];
  const { copies = 1 } = node;
  // With "width", the number of copies follows the number of agents.
  const isWide = copies === 'width';
  // Only the option that is not chosen is ever applied, so both can share this toggle.
  const apply = (): Workflow => withNode(workflow, name, withCopies(node, { copies: isWide ? 1 : 'width' }));
  return {
    key: 'copies',
    label: 'Fan-out',
    options: [
      { label: isWide || copies === 1 ? 'None' : 'Fixed', isChosen: !isWide, apply },
      { label: 'Width', isChosen: isWide, apply },
    ],
  };
}

/** Updates a node's guesses after the user has chosen a value for a field. */
function confirmField(workflow: Workflow, name: string, key?: AssumableField): Workflow {
  const { assumed = [], ...node } = workflow.nodes[name];
  const stillAssumed = assumed.filter((other) => other !== key);
  // The option Threshold (flowChoices.ts) leaves a branch without its probability `p`, which then stays a guess.
  if (key === 'next' && node.next?.some(({ p }) => p === undefined)) stillAssumed.push(key);
  return withNode(workflow, name, stillAssumed.length > 0 ? { ...node, assumed: stillAssumed } : node);
}

export function listNodeChoices(workflow: Workflow, name: string): NodeChoice[] {
  const present = workflow.nodes[name];
  const specs: ChoiceSpec[] = [];
  if (name !== START) specs.push(modelChoice(workflow, name));
  if (name !== START && !present.instant) {
    if (
      hasCopies(present) &&
      (!present.check || present.work !== undefined || present.ask?.includes('copies'))
    )
      specs.push(workChoice(workflow, name));
    specs.push(fanOutChoice(workflow, name), ...readingChoice(workflow, name));
  }
  specs.push(...listMeaningChoices(workflow, name), ...listFlowChoices(workflow, name));
  return specs.map(({ options, ...spec }) => ({
    ...spec,
    isAssumed: present.assumed?.some((one) => one === spec.key) ?? false,
    options: options.map((option) => ({
      label: option.label,
      isChosen: option.isChosen,
      choose: () => confirmField(option.isChosen ? workflow : option.apply(), name, spec.key),
    })),
  }));
}

/** What the user should know before editing the node, if anything. */
export function cautionAt({ nodes }: Workflow, name: string): string | undefined {
  const reached = findReached(nodes);
  if (!reached.has(name)) return 'No path from the start leads here, so this node never runs.';
  if (runsOut(nodes[name])) return 'No arrow leaves this loop, so the run ends here after its last repeat.';
  // A time or token count may be a law, whose `per` has terms such as "width" and "NODE.output/width".
  const dependsOnWidth = ({ copies, seconds, input, output }: WorkflowNode): boolean =>
    copies === 'width' ||
    [seconds, input, output].some(
      (law) => typeof law === 'object' && Object.keys(law.per ?? {}).some((term) => term.endsWith('width')),
    );
  return Object.entries(nodes).some(([other, node]) => reached.has(other) && dependsOnWidth(node))
    ? undefined
    : 'The width changes nothing until a node’s Fan-out is Width.';
}
