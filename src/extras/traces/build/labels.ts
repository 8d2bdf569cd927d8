/**
 * Finds the attributes that distinguish agents and runs. A label is a pair of a key and a short value. A span's
 * record has `labels` of its own, and in `resource` those of the process that recorded it.
 */
import type { Label, SpanRecord, Trace, TraceRecord } from '../model.ts';
import { canonicalKey } from '../readers/attributes/collect.ts';
import { asLabel } from '../values.ts';
import type { SpanTree } from './tree.ts';

const MAX_KEYS = 300;
const AGENT_LIKE_KEY = /agent|role|node|service\.name/i;

/** `metadata.` and the vendors' forms of it may be left out of the key. */
export function findLabel(labels: readonly Label[] | undefined, key: string): string | undefined {
  if (!labels?.length) return undefined;
  const wanted = canonicalKey(key);
  const label =
    labels.find(([name]) => name === wanted) ?? labels.find(([name]) => name === `metadata.${key}`);
  return label?.[1];
}

interface LabelSurvey {
  /** The first value seen for each key, for at most `MAX_KEYS` keys. */
  firstValues: Map<string, string>;
  /** Those of the keys that were also seen with another value. */
  varying: Set<string>;
}

function surveyLabels(records: readonly SpanRecord[]): LabelSurvey {
  const firstValues = new Map<string, string>();
  const varying = new Set<string>();
  const visit = (labels: readonly Label[] = []): void => {
    for (const [key, value] of labels) {
      const first = firstValues.get(key);
      if (first === undefined && firstValues.size < MAX_KEYS) firstValues.set(key, value);
      else if (first !== undefined && first !== value) varying.add(key);
    }
  };
  for (const { labels } of records) if (labels) visit(labels);
  // Many spans share one resource, which is visited once.
  for (const resource of new Set(records.map(({ resource }) => resource))) visit(resource);
  return { firstValues, varying };
}

/** The record of the trace's only root span. `records[i]` is the record from which `spans[i]` was built. */
function findRootRecord({ spans, records }: SpanTree): SpanRecord | undefined {
  const roots = records.filter((_, index) => spans[index].parent < 0);
  return roots.length === 1 ? roots[0] : undefined;
}

/** The labels that never vary, overridden by those of the root span and then by those of the trace itself. */
function describeRun(
  { firstValues, varying }: LabelSurvey,
  root: SpanRecord | undefined,
  trace: TraceRecord,
): Trace['attributes'] {
  const entries = [
    ...[...firstValues].filter(([key]) => !varying.has(key)),
    ...(root?.resource ?? []),
    ...(root?.labels ?? []),
    ...(trace.labels ?? []),
  ];
  return Object.fromEntries(entries.map(([key, value]) => [asLabel(key), asLabel(value)]));
}

/** The keys that may tell agents apart: those named like an agent, and those whose text varies between spans. */
function listAgentKeys({ firstValues, varying }: LabelSurvey): string[] {
  return [...firstValues]
    .filter(([key, value]) => AGENT_LIKE_KEY.test(key) || (varying.has(key) && Number.isNaN(Number(value))))
    .map(([key]) => asLabel(key))
    .toSorted();
}

export function collectLabels(tree: SpanTree, trace: TraceRecord): Pick<Trace, 'attributes' | 'agentKeys'> {
  const survey = surveyLabels(tree.records);
  return { attributes: describeRun(survey, findRootRecord(tree), trace), agentKeys: listAgentKeys(survey) };
}
