import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { findMendedShare } from '../../../analysis/attempts/mending.ts';
import { workflowFactsOf } from '../../../document/customWorkflow.ts';
import { runsOf } from '../../../document/designs.ts';
import { findParameter } from '../../../document/parameters.ts';
import { useController } from '../context.ts';
import { draggedValues, type PlaygroundState } from '../store/state.ts';

/** Compared runs may give the work to different models, and then have a share each. */
function describeMending({ catalog, document, dragged }: PlaygroundState): string {
  if (document.scenario.environment.retry === 'fresh') return 'No effect, since retries are fresh attempts.';
  const shares = runsOf(document).flatMap(({ scenario }) => {
    const setting = (path: string): unknown =>
      draggedValues(dragged)[path] ?? findParameter(catalog, scenario, path)?.value;
    const workflow = workflowFactsOf(scenario.environment)?.workflow;
    return (workflow && findMendedShare(workflow, setting)) ?? [];
  });
  if (shares.length === 0) return '';
  const ends = new Set([Math.min(...shares), Math.max(...shares)].map((share) => Math.round(100 * share)));
  return `A first retry mends ${[...ends].join('–')}% of wrong parts.`;
}

/** Says what Retry success means at the present settings. */
export function RetryNote(): ReactNode {
  const text = useStore(useController().store, describeMending);
  return text && <p className="control-meaning">{text}</p>;
}
