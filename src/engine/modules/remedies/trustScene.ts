/** Each agent's trust score, beside the threshold for quarantine. */
import type { PlotLine, PlotPosition, PlotScene, SceneStyle } from '../../contract/scene.ts';

/** With more agents, the discs are small, and have no room for labels. */
const MAX_AGENTS_LABELLED = 12;
const MAX_AGENTS_SHOWN = 100;
/** The score of an agent without results. */
const NEUTRAL = 0.5;
/** The distance of a label below its disc, in units of the score, for labels of one line and of two. */
const [LABEL_OFFSET, TWO_LINE_OFFSET] = [0.12, 0.08];
const LOWEST_LABEL = 0.04;
/** The width and height of a disc, in agents and in units of the score. */
const DISC_ROOM: PlotPosition = [0.7, 0.1];
/** Under a lower threshold, the quarantine zone has no room for its name. */
const MIN_LABELLED_THRESHOLD = 0.08;
/** The room to the right of the agents for the label of the starting score, as a share of their width. */
const START_LABEL_SHARE = 0.14;

const HONEST: SceneStyle = { label: 'Honest', colour: 'blue' };
const DISHONEST: SceneStyle = { label: 'Dishonest', colour: 'wrong', glyph: '×' };

export interface Standing {
  score: number;
  /** The share of its recent results that were wrong. NaN without results. */
  errorRate: number;
  isHonest: boolean;
  isQuarantined: boolean;
}

/** Only an agent in quarantine needs its reason stated. */
function labelAgent(
  { score, errorRate, isHonest, isQuarantined }: Standing,
  agent: number,
): NonNullable<PlotScene['landmarks']> {
  if (!isQuarantined || Number.isNaN(errorRate)) return [];
  const errors = `${Math.round(100 * errorRate)}% wrong`;
  const height = Math.max(LOWEST_LABEL, score - LABEL_OFFSET);
  return isHonest
    ? [
        {
          at: [agent, Math.max(2 * LOWEST_LABEL, score - TWO_LINE_OFFSET)],
          text: 'Honest',
          note: errors,
          colour: HONEST.colour,
        },
      ]
    : [{ at: [agent, height], text: errors, colour: DISHONEST.colour }];
}

/** `below` is the threshold as a share of the mean score outside quarantine. */
export function trustScene(standings: readonly Standing[], below: number): PlotScene {
  const active = standings.filter(({ isQuarantined }) => !isQuarantined);
  const mean = active.reduce((sum, { score }) => sum + score, 0) / active.length;
  const threshold = below * mean;
  const share = `${Math.round(100 * below)}%`;
  const shown = standings.slice(0, MAX_AGENTS_SHOWN);
  const hasLabels = shown.length <= MAX_AGENTS_LABELLED;
  const startLabelWidth = START_LABEL_SHARE * shown.length;
  const range = [-0.6, shown.length - 0.4 + startLabelWidth] as const;
  const across = range.map((end): PlotPosition => [end, threshold]);
  const start = range.map((end): PlotPosition => [end, NEUTRAL]);
  const styles = shown.map(({ isHonest }) => (isHonest ? HONEST : DISHONEST));
  const stems = shown.map(
    ({ score }, agent): PlotLine => ({
      positions: [
        [agent, NEUTRAL],
        [agent, score],
      ],
      style: { ...styles[agent], label: '', pale: true },
      look: 'thick',
    }),
  );
  const zoneLabel = {
    at: [range[0] + 0.1 * shown.length, threshold - 0.04],
    text: 'Quarantine',
    colour: 'ink',
  } as const;
  return {
    kind: 'plot',
    label: 'Trust',
    caption: `wrong results lower it; quarantine is below ${share} of the active agents’ mean`,
    showsFigure: true,
    x: hasLabels ? { label: 'Agent', range, categories: shown.map((_, agent) => String(agent)) } : { range },
    y: { label: 'Trust score', range: [0, 1.05] },
    lines: [
      { positions: across, style: { label: '', colour: 'paleGrey' }, look: 'ground' },
      { positions: start, style: { label: '', colour: 'grey' } },
      ...stems,
      { positions: across, style: { label: '', colour: 'ink' }, look: 'dashed' },
    ],
    points: shown.map(({ score, isQuarantined }, agent) => ({
      name: `Agent ${agent}, ${styles[agent].label.toLowerCase()}${isQuarantined ? ', in quarantine' : ''}`,
      at: [agent, score],
      style: styles[agent],
      agent,
      ...(hasLabels && { size: 'node', room: DISC_ROOM }),
    })),
    landmarks: [
      { at: [range[1] - startLabelWidth / 2, NEUTRAL + 0.03], text: `Start: ${NEUTRAL}`, colour: 'ink' },
      ...(threshold < MIN_LABELLED_THRESHOLD ? [] : [zoneLabel]),
      ...(hasLabels ? shown.flatMap(labelAgent) : []),
    ],
  };
}
