import { isObject } from '../../engine/contract/values.ts';
import { START } from '../../engine/contract/workflow.ts';
import { planWorkflow } from '../../engine/modules/environments/workloads/workflow/plan.ts';
import { parseJson } from '../json.ts';
import type { ImportReport } from '../report.ts';
import { readChart } from './flowchart.ts';
import { createSkeleton } from './skeleton.ts';

export const isWorkflowJson = (json: unknown): boolean =>
  isObject(json) && isObject(json.nodes) && isObject(json.nodes[START]) && 'next' in json.nodes[START];

/** Checks a workflow in JSON, or makes one from a Mermaid flowchart. */
export function normalizeWorkflow(text: string, report: ImportReport): string {
  const isJson = /^\s*[{[]/.test(text);
  report.format = isJson ? 'Workflow' : 'Mermaid, read as a workflow';
  const json = isJson
    ? text
    : JSON.stringify(createSkeleton(readChart(text, report.warnings), report.warnings));
  // The start node does not count.
  report.counts = { nodes: planWorkflow(parseJson(json)).nodes.length - 1 };
  return json;
}
