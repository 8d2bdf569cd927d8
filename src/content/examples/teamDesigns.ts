import { findRealTeam, planningTask, RARE_GAIN, type RealTeam, teamTasks } from '../measuredTeams/tasks.ts';
import { defineExamples } from './define.ts';
import { PRESETS } from '../schema/rows.ts';
import type { ReadSetting } from '../schema/setting.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because } from './lines.ts';
import { effort, explainsChange, singleAgent, team, teamView } from './teamSettings.ts';

const OVERLOOK = 'architecture.overlook';
const PASSES = 'architecture.again';
const TOKENS = 'environment.tokens';
const OVERLOOKED = 'architecture.failedByOverlooked';
const STATE_LOST = 'architecture.failedByStateLost';
const WRONG = 'architecture.failedByError';

export const teamDesignStops = { agents: [1, 2, 3, 4, 6], [OVERLOOK]: [0, 0.03, 0.05, 0.07, 0.09, 0.12] };

/** Only the Single agent design can review its own work. */
const worksAlone = (setting: ReadSetting): boolean => setting('architecture.ownCatches') !== undefined;

/** Compares the simulated team with one agent, at the team's present size. */
function wordSimulated(finding: Finding): Wording {
  const [group, single] = finding.designs;
  const subject = say`A ${named(group, 'team')}`;
  const rival = named(single, 'one agent');
  const isOnePass = single.setting(PASSES) === 1 && single.setting('architecture.tries') === 'once';
  const effortOfRival = isOnePass ? named(single, 'one pass by one agent') : rival;
  const owesTo = (failure: string, cause: string): Wording | false =>
    because(finding, explainsChange(single.now, group.now, failure), cause);
  if (group.beats(single))
    return say`${subject} beats ${effortOfRival}${owesTo(OVERLOOKED, 'it overlooks less') || owesTo(WRONG, 'fewer parts go wrong')}.`;
  if (single.beats(group))
    return say`${subject} loses to ${rival}${owesTo(STATE_LOST, 'handoffs lose track') || owesTo(WRONG, 'more parts go wrong')}.`;
  return say`${subject} does about as well as ${effortOfRival}.`;
}

function wordMeasured(real: RealTeam, agents: number): string {
  const gain = real.team - real.single;
  if (Math.abs(gain) <= real.margin) return 'Real teams showed no clear change here.';
  const change = `${gain > 0 ? 'gained' : 'lost'} ${Math.round(Math.abs(gain))} points`;
  const size = real.agents === agents ? '' : ` of ${real.agents}`;
  return `Real teams${size} ${change} on this task${gain > RARE_GAIN ? ', a rare result' : ''}.`;
}

function wordTeam(finding: CardFinding): Wording | undefined {
  const [group, single] = finding.designs;
  if (worksAlone(group.setting) || !worksAlone(single.setting)) return undefined;
  const real = !finding.hasOtherSettings && findRealTeam(group.setting);
  return say`${wordSimulated(finding)}${real && ` ${wordMeasured(real, finding.at)}`}`;
}

function explainTeam(finding: Finding): Evidence {
  const [group, single] = finding.designs;
  const [ofTeam, ofSingle] = [group, single].map(({ now }) => ({
    overlooked: Math.round(now.metric(OVERLOOKED)),
    lost: Math.round(now.metric(STATE_LOST)),
    wrong: Math.round(now.metric(WRONG)),
  }));
  const gapIn = (failure: string): number => Math.abs(group.now.metric(failure) - single.now.metric(failure));
  const handoffs = ofTeam.lost > 0 && ` Handoffs cost the team another ${ofTeam.lost}%.`;
  return {
    phrase: say`A team misses a part only if all its agents do. The ${named(single, 'single agent')} fails ${ofSingle.overlooked}% of tasks that way, and the ${named(group, 'team')} ${ofTeam.overlooked}%. Wrong parts cost them ${ofSingle.wrong}% and ${ofTeam.wrong}%.${handoffs}`,
    metric: [OVERLOOKED, STATE_LOST, WRONG].toSorted((a, b) => gapIn(b) - gapIn(a))[0],
  };
}

export const teamDesignExamples = defineExamples([
  {
    id: 'team-designs',
    listing: { chapter: 'teams', card: 1, lesson: 'more-agents' },
    source: 'Kim et al. (2025)',
    title: 'Five team designs against one agent',
    question: 'When does a team beat one agent?',
    description: 'Simulated LLMs split a task. A team is assumed to catch oversights.',
    summary:
      'Real LLM teams gained on financial research and lost on planning. A model fitted to that study shows a possible reason. It does not say which design suits your task.',
    answer: {
      word: wordTeam,
      why: explainTeam,
      metrics: [TOKENS, OVERLOOKED, STATE_LOST, WRONG],
    },
    suggestion: 'set Task to Planning.',
    action: { set: planningTask.set },
    labels: { [OVERLOOK]: 'Parts overlooked' },
    figures: ['environment.tokens'],
    runNotes: {
      'architecture.centralized': 'one check, by the orchestrator',
      'Single agent': 'one pass; a second would miss less',
      'architecture.independent': 'no check',
      'architecture.decentralized': 'peers debate, and may copy errors',
      'architecture.hybrid': 'two checks, by peers and the orchestrator',
    },
    rows: [{ id: PRESETS, label: 'Task', options: teamTasks.map(({ label, set }) => ({ label, set })) }],
    measuredTeams: true,
    menu: 'architecture',
    // With the single agent, these are the five designs of the paper that the model is fitted to.
    designs: ['independent', 'centralized', 'decentralized', 'hybrid'],
    // Beside one agent, the team keeps its name whichever design it has.
    nameRun: (setting, others) =>
      others.length === 1 && worksAlone(others[0]) && !worksAlone(setting) ? 'Team' : undefined,
    sliderStops: teamDesignStops,
    curveRanges: { success: [0, 100] },
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    yardstick: { label: 'One agent, two passes', set: { [PASSES]: 2 } },
    keywords:
      'single agent, independent, centralized, decentralized, hybrid, orchestrator, LLM multi-agent architectures, generative AI, single agent vs multi-agent',
    scenario: {
      ...team,
      // Both runs of this seed stay near the curve's means.
      seed: 8,
      agents: 4,
      architecture: { id: 'centralized', ...effort },
      environment: { id: 'tasks', arrivals: 'one', steps: 6, difficulty: 0.516, parallelShare: 1, tools: 5 },
    },
    label: 'Team',
    pinned: { 'Single agent': { own: ['architecture', 'architecture.tries'], ...singleAgent } },
    view: {
      ...teamView,
      // The panes need several hundred tasks to show the small gaps that some kinds of task have.
      start: 4900,
      duration: 7200,
      // Several tasks have leads of 5 to 8 points, which fewer runs would call a tie.
      scaling: { axes: 'linear', seeds: 60, seconds: teamView.duration },
      controls: ['agents', OVERLOOK],
      // The team wins or loses by this, whereas the share of overlooked parts is a fitted constant.
      mapRows: 'environment.parallelShare',
    },
  },
]);
