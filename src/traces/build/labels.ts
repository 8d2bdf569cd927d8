/** The attributes that distinguish agents and runs. */
import type { Label, Trace, TraceRecord } from '../model.ts';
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

/**
 * `attributes` describe the whole run: the labels that never vary, overridden by those of its root span and then by
 * its own. `agentKeys` may tell agents apart: labels named like an agent, and text that varies between spans.
 */
export function collectLabels(
  { spans, records }: SpanTree,
  run: TraceRecord,
): Pick<Trace, 'attributes' | 'agentKeys'> {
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
  for (const resource of new Set(records.map(({ resource }) => resource))) visit(resource);
  const roots = records.filter((_, index) => spans[index].parent < 0);
  const root = roots.length === 1 ? roots[0] : undefined;
  const entries = [
    ...[...firstValues].filter(([key]) => !varying.has(key)),
    ...(root?.resource ?? []),
    ...(root?.labels ?? []),
    ...(run.labels ?? []),
  ];
  return {
    attributes: Object.fromEntries(entries.map(([key, value]) => [asLabel(key), asLabel(value)])),
    agentKeys: [...firstValues]
      .filter(([key, value]) => AGENT_LIKE_KEY.test(key) || (varying.has(key) && Number.isNaN(Number(value))))
      .map(([key]) => asLabel(key))
      .toSorted(),
  };
}
