import { asClause } from '../../analysis/studies/sweep/format.ts';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { offersStudies, originalOf } from '../../document/links/exampleLink.ts';
import { say, type Wording } from '../../content/examples/finding.ts';
import {
  findRealTeam,
  findTeamTask,
  type RealTeam,
  type TeamTask,
} from '../../content/measuredTeams/tasks.ts';
import { changesBeyondControls } from '../../document/differences.ts';
import { settingsOf } from '../../document/givenLabels.ts';
import type { Catalog } from '../../document/parameters.ts';
import { withStartingValues } from '../../document/settle.ts';
import type { CurveLayer } from '../answer.ts';
import type { ScalingSetup } from '../points/setup.ts';

type MeasuredLayer = Extract<CurveLayer, { kind: 'measured' }>;

/** The benchmark that a document's menu of tasks has chosen. */
export const teamTaskOf = (catalog: Catalog, document: PlaygroundDocument): TeamTask | undefined =>
  offersStudies(document) ? findTeamTask(settingsOf(catalog, document)) : undefined;

/** Whether that is a benchmark which the model was not fitted to. */
export const isUnfitted = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  teamTaskOf(catalog, document)?.isFitted === false;

/**
 * Where measurements answer the same question, every headline of the simulation begins by saying what it is. A card's
 * own words go on to real teams, so there a clause limits that to their first sentence.
 */
export function markSimulated(
  catalog: Catalog,
  document: PlaygroundDocument,
  wording: Wording,
  isOwn = false,
): Wording {
  if (!offersStudies(originalOf(document) ?? document) || wording.length === 0) return wording;
  const [first, ...rest] = wording;
  const opening = first.colourIndex === undefined ? { ...first, text: asClause(first.text) } : first;
  const isOther = isUnfitted(catalog, document);
  return isOwn
    ? say`In this simulation, ${isOther && 'which is not fitted to this task, '}${[opening, ...rest]}`
    : say`Simulated${isOther && ', not fitted to this task'}: ${[opening, ...rest]}`;
}

/** What real teams scored with a document's task and design. After other edits, it no longer stands for that experiment. */
export function realTeamOf(catalog: Catalog, document: PlaygroundDocument): RealTeam | undefined {
  const original = originalOf(document);
  if (!(original ?? document).display?.measuredTeams) return undefined;
  const { scenario } = withStartingValues(document);
  if (changesBeyondControls(catalog, original, scenario).length > 0) return undefined;
  // The user may have swapped the team with the single agent.
  return [document, ...document.pinned.filter(({ linked }) => linked)]
    .map((run) => findRealTeam(settingsOf(catalog, run)))
    .find((real) => real !== undefined);
}

/** Diamonds for one real agent and for the real team, if the curve plots what they measured. */
export function markRealTeam({
  catalog,
  document,
  axis,
  measure,
  settings,
}: ScalingSetup): { layers: MeasuredLayer[]; basis: string; design: string } | undefined {
  const isComparable = axis.path === 'agents' && measure.id === 'success' && settings.work !== 'per-agent';
  const real = isComparable && realTeamOf(catalog, document);
  if (!real) return undefined;
  const { agents, single, team, margin, task, design } = real;
  const look = { kind: 'measured', symbol: 'diamond' } as const;
  return {
    design,
    basis: `Lines: ${task.isFitted ? 'fitted' : 'not fitted'} to this task`,
    layers: [
      {
        ...look,
        label: 'Real teams',
        intervalLabel: '95% interval of the gain across LLMs',
        points: [
          { x: agents, y: team, low: team - margin, high: team + margin, readout: `${Math.round(team)}%` },
        ],
      },
      { ...look, label: 'Real agent', points: [{ x: 1, y: single, readout: `${Math.round(single)}%` }] },
    ],
  };
}
