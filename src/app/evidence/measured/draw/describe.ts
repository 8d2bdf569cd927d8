/** The chart of real teams in words and as tables. */
import { format } from 'd3';
import type { PairGroup } from '../../../../content/measuredTeams/pairs.ts';
import {
  countGains,
  gainOf,
  selectMeans,
  type StudyMean,
  studies,
  studyMeans,
  taskKinds,
} from '../../../../content/measuredTeams/studies.ts';
import type { RealTeam } from '../../../../content/measuredTeams/tasks.ts';
import { formatCount } from '../../../common/format.ts';
import type { DataTable } from '../../../views/export/draw/figure.ts';

export const STUDY_COUNT = Object.keys(studies).length;

export const LIMITS =
  'Not a systematic review. The means are ours, votes count as teams, and the kinds of task are model-labelled.';

export const OWN_DESIGN = 'An own design is a kind of team that the study’s authors propose themselves.';

export const formatGain = (points: number, decimals = 1): string =>
  points === 0 ? '0' : format(`+.${decimals}f`)(points);

export const nameKind = (kind: string): string => taskKinds.find(({ id }) => id === kind)?.label ?? kind;

/** "3 of 4" studies with a gain. */
export function describeCount(isOwn: boolean, kind?: string): string {
  const { gained, of } = countGains(selectMeans(isOwn, kind));
  return `${gained} of ${of}`;
}

/** What a row's name and counts mean. */
export function describeRow(row: number): string[] {
  const { id, label, hint } = taskKinds[row];
  const lines = [`${label}: ${hint}`, `● Teams gained in ${describeCount(false, id)} studies.`];
  if (selectMeans(true, id).length === 0) return lines;
  return [...lines, `○ Own designs, counted apart, gained in ${describeCount(true, id)}. ${OWN_DESIGN}`];
}

/** For screen readers. */
export function describeGains(): string {
  const rows = taskKinds.map(({ id, label, hint }) => {
    const own =
      selectMeans(true, id).length > 0 ? `, and ${describeCount(true, id)} with the authors’ own design` : '';
    return `${label} (${hint}): ${describeCount(false, id)}${own}.`;
  });
  return `Studies in which real teams beat one agent. ${rows.join(' ')}`;
}

/** A mark's credit, scores, benchmarks, note and source. */
export function describeResult(result: StudyMean | RealTeam): string[] {
  const { credit, note, source } = studies[result.study];
  const scores = `One agent ${result.single.toFixed(1)}, team ${result.team.toFixed(1)}: ${formatGain(gainOf(result))}`;
  const lines =
    'task' in result
      ? [
          `${credit}, this task`,
          `${scores} ± ${result.margin.toFixed(1)} points`,
          `${result.task.benchmark}, ${result.design} teams of ${result.agents}`,
        ]
      : [
          result.isOwn ? `${credit}, own design` : credit,
          `${scores} points`,
          `${nameKind(result.kind)}: ${result.benchmarks.join(', ')} (${formatCount(result.pairs, 'pair')})`,
        ];
  return [...lines, note, `Source: ${source}`];
}

export const tabulateMeans = (means: readonly StudyMean[] = studyMeans): DataTable => ({
  headers: [
    'Study',
    'Kind of task (model-labelled)',
    'Authors’ own design',
    'Benchmarks',
    'Pairs',
    'One agent',
    'Team',
    'Change (points)',
    'Cost (team over one agent)',
    'Unit of cost',
    'Source',
    'Note',
  ],
  rows: means.map((mean) => {
    const { credit, source, note, costUnit = '' } = studies[mean.study];
    const scores = [mean.single, mean.team, gainOf(mean)].map((score) => Number(score.toFixed(2)));
    return [
      credit,
      nameKind(mean.kind),
      mean.isOwn ? 'yes' : 'no',
      mean.benchmarks.join(', '),
      mean.pairs,
      ...scores,
      ...(mean.cost === undefined ? ['', ''] : [mean.cost, costUnit]),
      source,
      note,
    ];
  }),
});

export const tabulatePairs = (groups: readonly PairGroup[]): DataTable =>
  tabulateMeans(
    groups.flatMap((group) =>
      group.pairs.map(([single, team, cost]) => ({
        ...group,
        benchmarks: [group.benchmark],
        pairs: 1,
        single,
        team,
        cost,
      })),
    ),
  );
