/**
 * Learns a workflow from imported runs, and opens it in the Playground. That is the graph of their calls, with laws
 * (fitted formulas) for each node's time and tokens. A width is a number of parallel copies at a fan-out.
 */
import { createStore } from 'zustand/vanilla';
import { learnedWorkflowDocument } from '../../workflow/learnedWorkflow.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { formatCount } from '../../../../document/format.ts';
import { describePilot, LIMITS_OF_PREDICTION } from '../../workflow/describe.ts';
import type { LearnedWorkflow } from '../../workflow/learn.ts';
import type { WorkRule } from '../../workflow/nodes.ts';
import { priceNodes, withPrices } from '../../workflow/prices.ts';
import { pendingNoteStore } from '../../../../app/common/store/handover.ts';
import { navigate, sectionOf } from '../../../../app/common/store/route.ts';
import { keepDocument } from '../../../../app/playground/store/sameContent.ts';
import { storedLink } from '../../../../app/playground/store/scenarioWork.ts';
import type { TraceConnection } from './connection.ts';
import { library, openFiles, reportError } from './library.ts';
import { priceStore, toPricing } from './prices.ts';

export interface ShownWorkflow {
  connection: TraceConnection;
  learned: LearnedWorkflow;
  document: PlaygroundDocument;
  /** Its item in Your work, once it is shown. A workflow that cannot run yet has none. */
  itemId?: string;
  warnings: string[];
}

/** The workflow whose laws are shown in a dialog. */
export const workflowStore = createStore<ShownWorkflow | null>(() => null);

async function learn(connection: TraceConnection, work?: WorkRule): Promise<ShownWorkflow> {
  const learned = await connection.guard(connection.remote.learnWorkflow(work));
  const prices = priceNodes(learned, toPricing(priceStore.getState()));
  const document = learnedWorkflowDocument(learned, withPrices(learned.workflow, prices));
  return {
    connection,
    learned,
    document,
    warnings: [...learned.warnings, ...learned.limitWarnings.map(({ text }) => text), ...prices.warnings],
  };
}

const keep = ({ document, learned }: ShownWorkflow): Promise<string> =>
  keepDocument(document, formatCount(learned.recorded.length, 'traced run'));

async function showDialog(shown: ShownWorkflow): Promise<void> {
  const { missesTime, missesTokens, needsWork, work } = shown.learned;
  const canRun = !(missesTime || missesTokens || (needsWork && !work));
  workflowStore.setState({ ...shown, itemId: canRun ? await keep(shown) : undefined }, true);
}

export const closeWorkflow = (): void => workflowStore.setState(null, true);

export const showWorkflow = (connection: TraceConnection, work?: WorkRule): void =>
  void learn(connection, work).then(showDialog).catch(reportError);

/**
 * Opens traces that were dropped on another section, and goes on to the Playground if they are runs of one workflow
 * with a fan-out. The dialog comes first if it has a question or a warning.
 */
export async function openDroppedTraces(files: readonly File[]): Promise<void> {
  await openFiles(files);
  const source = library.getState().sources.at(0);
  if (source?.files !== files || !source.hasWorkflow) return;
  // The overview is still of use if nothing can be learned, and its button then gives the reason.
  const shown = await learn(source.connection).catch(() => null);
  const hasLeftTraces = sectionOf(location.hash) !== 'traces';
  if (!shown || hasLeftTraces) return;
  const { needsWork: asksHowWorkIsDivided, recorded, widths, isMixed: hasSeveralWorkflows } = shown.learned;
  const hasFanOut = widths.length > 0;
  if (!hasFanOut || hasSeveralWorkflows) return;
  if (asksHowWorkIsDivided || shown.warnings.length > 0) return showDialog(shown);
  const report = {
    title: describePilot(recorded.length, widths),
    lines: [LIMITS_OF_PREDICTION],
    link: { label: 'Show the laws', hash: 'traces?workflow' },
  };
  const itemId = await keep(shown);
  pendingNoteStore.setState({ itemId, report }, true);
  navigate(storedLink(itemId));
}

/** Shows the laws of the latest import that has a workflow, if it is still open. */
export function showLatestWorkflow(): void {
  const source = library.getState().sources.find(({ hasWorkflow }) => hasWorkflow);
  if (source) showWorkflow(source.connection);
}
