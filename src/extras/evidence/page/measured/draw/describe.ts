/** The chart of real teams in words and as tables. */
import { format } from 'd3';
import type { PairGroup } from '../../../../../content/measuredTeams/pairs.ts';
import {
  countGains,
  gainOf,
  selectMeans,
  type StudyMean,
  studies,
  studyMeans,
  taskKinds,
  typicalCost,
} from '../../../../../content/measuredTeams/studies.ts';
import { RARE_GAIN, type RealTeam } from '../../../../../content/measuredTeams/tasks.ts';
import { formatCount } from '../../../../../app/common/format.ts';
import type { DataTable } from '../../../../../app/views/export/draw/figure.ts';

export const STUDY_COUNT = Object.keys(studies).length;

export const TITLE = 'Real LLM teams against one agent';

export const COST = `Where reported, the typical team spent about ${Math.round(typicalCost.ratio)} times as much.`;

export const ACTION_STUDIES = countGains(studyMeans.filter(({ kind }) => kind === 'act')).of;

export const LIMITS = `Not a systematic review, and summarized after seeing the results. Actions rest on ${ACTION_STUDIES} studies. No tested rule clearly predicts the size of a change.`;

export const OWN_DESIGN = 'An own design is a kind of team that the study’s authors propose themselves.';

export const formatGain = (points: number, decimals = 1): string =>
  points === 0 ? '0' : format(`+.${decimals}f`)(points);

export const nameKind = (kind: string): string => taskKinds.find(({ id }) => id === kind)?.label ?? kind;

/** "3 of 4" studies with a gain. */
export function describeCount(isOwn: boolean, kind?: string): string {
  const { gained, of } = countGains(selectMeans(isOwn, kind));
  return `${gained} of ${of}`;
}

/** What the studies of a kind of task found. `sign` is positive if that favours teams, and 0 if it favours neither side. */
export function judgeKind(kind: string): { text: string; sign: number } {
  const [others, own] = [false, true].map((isOwn) => countGains(selectMeans(isOwn, kind)));
  if (others.gained + own.gained === 0) return { text: 'Lost', sign: -1 };
  if (others.gained > others.of / 2) return { text: 'Usually gained', sign: 1 };
  return { text: 'Authors’ own designs gained; most others did not', sign: 0 };
}

/** What the studies of one kind of task found, as the clause that follows "teams". */
export function describeOutcome(kind: string): string {
  const { sign } = judgeKind(kind);
  if (sign < 0) return 'lost';
  return sign > 0 ? 'usually gained' : 'gained with the authors’ own designs, but seldom with others';
}

/** The credits of the studies of one kind of task. */
export const listCredits = (kind: string): string[] => [
  ...new Set(studyMeans.filter((mean) => mean.kind === kind).map(({ study }) => studies[study].credit)),
];

/** A row's name, verdict and counts. */
export function describeRow(row: number): string[] {
  const { id, label, hint, note } = taskKinds[row];
  const lines = [
    `${label}: ${hint}.`,
    `${judgeKind(id).text}.`,
    `Teams gained in ${describeCount(false, id)} studies.`,
  ];
  if (selectMeans(true, id).length > 0)
    lines.push(`Own designs, counted apart, gained in ${describeCount(true, id)}.`);
  return note ? [...lines, note] : lines;
}

/** The label of a diamond, from its longest form to its shortest. */
export function labelRealTeam({ task, single, team, margin }: RealTeam): string[] {
  const rates = `${task.label}: team ${Math.round(team)}%, one agent ${Math.round(single)}%`;
  if (Math.abs(team - single) <= margin) return [`${rates}. No clear change.`, `${rates} (unclear)`, rates];
  return team - single > RARE_GAIN
    ? [`${rates}. A gain this large is rare.`, `${rates} (rare)`, rates]
    : [rates];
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
  const ofKind = taskKinds.find(({ id }) => id === result.kind)?.note ?? [];
  return lines.concat(note, ofKind, `Source: ${source}`);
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
