import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, endsAhead, gains, lastPoint, upToBend } from './lines.ts';

const RIGHT = 'environment.right';
const CLUES_USED = 'environment.signals-used';
const DISCLOSURE = 'environment.disclosure';
const ONE_SOURCE = 'environment.shared';

// The timetable and a tie rule without a coin give both groups the same stock and the same clues at the same time.
const analysts = {
  id: 'analysts',
  thinkSeconds: 0.15,
  pauseSeconds: 5,
  tie: 'own',
  timetable: true,
  resendsReports: true,
};
/** By the timetable, with 15 analysts. */
const PROBLEM_SECONDS = 8.75;

function wordHerding(finding: CardFinding): Wording {
  const [hearing, independent] = finding.designs;
  const losesClues = lastPoint(hearing).metric(CLUES_USED) < lastPoint(independent).metric(CLUES_USED);
  if (finding.leads.length === 0 && finding.designs.every(gains) && hearing.setting(DISCLOSURE) === 1) {
    const cause = because(finding, !losesClues, 'copying hides no clue once all are shown');
    return say`More analysts help ${named(hearing, 'forecasts in sequence')} as much as ${named(independent, 'independent ones')}${cause}.`;
  }
  if (!endsAhead(independent, hearing)) {
    const repeatsSource = losesClues && Number(hearing.setting(ONE_SOURCE)) > 0;
    const cause = because(finding, repeatsSource, 'their vote counts one source many times');
    if (!endsAhead(hearing, independent))
      return cause
        ? say`With many analysts, ${named(independent, 'independent forecasts')} have no clear lead over those ${named(hearing, 'in sequence')}${cause}.`
        : finding.general;
    return say`In a large group, ${named(independent, 'independent forecasts')} fall behind those ${named(hearing, 'in sequence')}${cause}.`;
  }
  if (!gains(independent)) return finding.general;
  const pace = upToBend(independent, 'analyst');
  const course = hearing.shape.kind === 'levelsOff' ? 'level off' : 'fall behind';
  const cause = because(finding, losesClues, 'later analysts copy earlier ones');
  return say`${named(independent, 'Independent forecasts')} ${pace ? say`improve${pace}` : 'keep improving with more analysts'}. ${named(hearing, 'Forecasts in sequence')} ${course}${cause}.`;
}

function explainHerding({ designs: [hearing, independent], at }: Finding): Evidence {
  const [heard, pooled] = [hearing, independent].map(({ now }) => Number(now.metric(CLUES_USED).toFixed(1)));
  const alike =
    Number(hearing.setting(ONE_SOURCE)) > 0 && ' Clues from one source add nothing to each other.';
  return {
    phrase: say`Once one side leads by two, it is rational to copy it, and a copied forecast reveals no clue. Of ${at} clues, the group uses ${heard} ${named(hearing, 'in sequence')}, and ${pooled} if it forecasts ${named(independent, 'independently')}.${alike}`,
    metric: CLUES_USED,
  };
}

function noteClues({ setting, value }: LiveRun): CauseNote {
  if (setting('environment.order') !== 'sequence')
    return Number(setting(ONE_SOURCE)) > 0
      ? { text: 'Nobody copies, but some clues repeat one source' }
      : { text: 'Nobody copies, so every clue counts' };
  if (setting(DISCLOSURE) === 1) return { text: 'All show their clues, so every clue counts' };
  const [used, analysts] = [Math.round(value(CLUES_USED)), value('world.alive')];
  return used < analysts
    ? { text: `Later analysts copy, so about ${used} of ${analysts} clues count`, isBad: true }
    : { text: 'Each hears the earlier forecasts' };
}

export const herdingExamples = defineExamples([
  {
    id: 'herding',
    listing: { chapter: 'industries', card: 2, lesson: 'industries' },
    source: 'Bikhchandani et al. (1992)',
    title: 'Finance: herding among analysts',
    question: 'Does hearing others improve a forecast?',
    description:
      'Both groups get the same private clues. In one, each analyst hears earlier forecasts, but no clue unless shown.',
    summary:
      'Analysts who hear earlier forecasts copy them, which costs accuracy unless they show their clues.',
    answer: { word: wordHerding, why: explainHerding, metrics: [CLUES_USED] },
    cause: noteClues,
    suggestion: 'let all show their clues.',
    action: { set: { [DISCLOSURE]: 1 } },
    labels: {
      agents: 'Analysts',
      [DISCLOSURE]: 'Clues shown to others',
      [ONE_SOURCE]: 'Clues from one source',
      [CLUES_USED]: 'Clues used per decision',
      'environment.precision': 'Accuracy of a clue',
    },
    sliderStops: {
      agents: [3, 5, 9, 15, 25, 35, 49],
      [DISCLOSURE]: [0, 0.1, 0.25, 0.5, 0.75, 0.9, 1],
      [ONE_SOURCE]: [0, 0.1, 0.2, 0.3, 0.5],
    },
    curveRanges: { [RIGHT]: [50, 100] },
    stillAt: 182 * PROBLEM_SECONDS + 8,
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'information cascade, wisdom of crowds, markets, groupthink, sycophancy, yes men',
    scenario: {
      agents: 15,
      network: { id: 'constant', meanSeconds: 0.1 },
      protocol: { id: 'broadcast' },
      environment: analysts,
    },
    label: 'Forecasts in sequence',
    pinned: {
      'Independent forecasts': { own: ['environment.order'], environment: { ...analysts, order: 'at-once' } },
    },
    winner: 'Independent forecasts',
    runNotes: {
      'Forecasts in sequence': 'The last forecast decides',
      'Independent forecasts': 'The majority decides',
    },
    summaryView: { panel: 'Recent decisions' },
    view: {
      main: 'environment',
      panel: 'Analysts',
      charts: [RIGHT],
      controls: [DISCLOSURE, 'agents', ONE_SOURCE],
      scaling: { measure: RIGHT, seeds: 12, axes: 'linear' },
      pace: 1.5,
      duration: 1800,
      // A wrong cascade has begun, as in three of the next ten problems. The totals so far are typical.
      start: 182 * PROBLEM_SECONDS + 1.5,
      window: 0,
    },
  },
]);
