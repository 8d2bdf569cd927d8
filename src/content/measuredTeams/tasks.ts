/** The six benchmarks of Kim et al. (arXiv:2512.08296) as simulated tasks, and what real teams scored on them. */
import type { Preset } from '../schema/display.ts';
import type { ReadSetting } from '../schema/setting.ts';
import results from './tasks.json' with { type: 'json' };

export interface TeamTask extends Preset {
  set: Readonly<Record<string, number>>;
  benchmark: string;
  /** Whether the team model's constants were fitted to it. */
  isFitted: boolean;
  /** What the simulation assumes to be the reason for a clear result. */
  hypothesis?: string;
}

/** Decomposability is assumed. The difficulty gives one simulated agent the measured success rate. */
const settings = (parallelShare: number, tools: number, difficulty: number): TeamTask['set'] => ({
  'environment.parallelShare': parallelShare,
  'environment.tools': tools,
  'environment.difficulty': difficulty,
});

export const planningTask: TeamTask = {
  label: 'Planning',
  benchmark: 'PlanCraft',
  isFitted: true,
  hypothesis: 'A divided plan may go wrong',
  set: settings(0, 4, 0.515),
};

export const teamTasks: readonly TeamTask[] = [
  {
    label: 'Financial research',
    benchmark: 'Finance-Agent',
    isFitted: true,
    hypothesis: 'A team may overlook less',
    set: settings(1, 5, 0.516),
  },
  { label: 'Web search', benchmark: 'BrowseComp-Plus', isFitted: true, set: settings(0.5, 3, 0.657) },
  { label: 'Office tasks', benchmark: 'Workbench', isFitted: true, set: settings(0.5, 16, 0.296) },
  planningTask,
  { label: 'Fixing bugs', benchmark: 'SWE-bench Verified', isFitted: false, set: settings(0.5, 7, 0.427) },
  { label: 'Shell tasks', benchmark: 'Terminal-Bench', isFitted: false, set: settings(0.25, 2, 0.742) },
];

/** One design on one benchmark. The success rates are in percent, and are means over the LLMs. */
export interface RealTeam {
  task: TeamTask;
  study: string;
  kind: string;
  design: string;
  agents: number;
  single: number;
  team: number;
  /** Half of the 95% t-interval of the gain across the LLMs, in points. */
  margin: number;
}

/** The kind of task that a benchmark is, and so its row among the studies. */
export const kindOf = ({ benchmark }: TeamTask): string | undefined =>
  results.find((result) => result.benchmark === benchmark)?.kind;

/** In points. Few of the measured teams gained more. */
export const RARE_GAIN = 20;

/** The ends of every task's and design's interval, in points. */
export const realTeamBounds = results.flatMap(({ single, team, margin }) => [
  team - single - margin,
  team - single + margin,
]);

/** The task whose values a run has. */
export const findTeamTask = (setting: ReadSetting): TeamTask | undefined =>
  teamTasks.find(({ set }) => Object.entries(set).every(([path, value]) => setting(path) === value));

/** What was measured for a run's task and design, if anything. */
export function findRealTeam(setting: ReadSetting): RealTeam | undefined {
  const task = findTeamTask(setting);
  const result = results.find(
    ({ benchmark, design }) => benchmark === task?.benchmark && design === setting('architecture.id'),
  );
  return task && result && { ...result, task };
}
