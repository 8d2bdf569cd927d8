import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { type Arms, formatMean, readMeans } from './arms.ts';
import { learnedScenes } from './estimates.ts';
import { describeExploration, type Exploration } from './exploration.ts';
import type { Values } from './params.ts';

/** Pulls are counted per arm for this many agents. */
export const MAX_AGENTS_SHOWN = 8;

const NEVER_TRIED: SceneStyle = { label: 'Never tried', colour: 'wrong', pale: true };

interface PulledArms extends Arms {
  /** Indexed by agent × arms + arm, for the first `MAX_AGENTS_SHOWN` agents. */
  pullCounts: Float64Array;
  exploration: Exploration;
  /** Per agent: the arm that it pulled last, or -1. */
  lastArm: Int16Array;
}

function pullsScene(state: PulledArms, host: Host): MatrixScene {
  const { armCount, pullCounts, stride, contextCount, recentPulls } = state;
  const hasCommonMeans = stride === 0 && contextCount === 1 && recentPulls.length === 0;
  const means = readMeans(state, 0);
  const best = Math.max(...means);
  const rows = Array.from({ length: pullCounts.length / armCount }, (_, agent) => {
    const counts = [...pullCounts.subarray(agent * armCount, (agent + 1) * armCount)];
    const cells = counts.map(
      (count): MatrixCell =>
        count === 0 ? { style: NEVER_TRIED, text: '0' } : { value: count, text: String(count) },
    );
    return { label: String(agent), agent, cells };
  });
  return {
    kind: 'matrix',
    label: 'Pulls of each arm',
    main: contextCount === 1,
    caption: describeExploration(state.exploration),
    valueLabel: rows.length < host.n ? `Pulls by the first ${rows.length} of ${host.n} agents` : 'Pulls',
    rowTitle: 'Agent',
    columnTitle: hasCommonMeans ? 'True mean reward (★ best)' : 'Arm',
    columns: means.map((mean, arm) =>
      hasCommonMeans ? `${formatMean(mean)}${mean === best ? '★' : ''}` : String(arm + 1),
    ),
    rows,
  };
}

/** What `agent` has learned, the arms that it faces, and how often the first agents have pulled each. */
export function banditScenes(state: PulledArms, host: Host, values: Values, agent: number): Scene[] {
  const means = readMeans(state, agent);
  const best = Math.max(...means);
  const learned = learnedScenes(state, host, values, agent, state.lastArm[agent]);
  const rows = means.map((mean, arm) => [arm + 1, mean, best - mean]);
  return [
    ...learned,
    { ...pullsScene(state, host), yields: learned.length > 0 },
    { kind: 'table', label: 'Arms', columns: ['Arm', 'True mean', 'Gap Δ'], rows },
  ];
}
