import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { type Arms, blockedArm, firstArmIndex } from './arms.ts';
import { describeExploration, type Exploration } from './exploration.ts';

/** Pulls are counted per arm for this many agents. */
export const MAX_AGENTS_SHOWN = 8;

const NEVER_TRIED: SceneStyle = { label: 'Never tried', colour: 'wrong', pale: true };

interface PulledArms extends Arms {
  /** Indexed by agent × arms + arm, for the first `MAX_AGENTS_SHOWN` agents. */
  pullCounts: Float64Array;
  exploration: Exploration;
}

function readMeans(arms: Arms, agent: number): number[] {
  const first = firstArmIndex(arms, agent);
  const blocked = blockedArm(arms, agent);
  return Array.from({ length: arms.armCount }, (_, arm) => (arm === blocked ? 0 : arms.means[first + arm]));
}

const formatMean = (mean: number): string => String(Number(mean.toFixed(2))).replace('-', '−');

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

/** The arms that `agent` faces, and how often the first agents have pulled each. */
export function banditScenes(state: PulledArms, host: Host, agent: number): Scene[] {
  const means = readMeans(state, agent);
  const best = Math.max(...means);
  const rows = means.map((mean, arm) => [arm + 1, mean, best - mean]);
  return [
    pullsScene(state, host),
    { kind: 'table', label: 'Arms', columns: ['Arm', 'True mean', 'Gap Δ'], rows },
  ];
}
