/** The quarantine mitigation's picture: each agent's trust score as a disc, and the threshold as a line. */
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../contract/scene.ts';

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

type Labels = NonNullable<PlotScene['landmarks']>;

/** What the picture shows of one agent. */
export interface Standing {
  score: number;
  /** The share of its recent results that were wrong. NaN without results. */
  errorRate: number;
  isHonest: boolean;
  isQuarantined: boolean;
}

/** Only an agent in quarantine needs its reason stated. */
function labelAgent({ score, errorRate, isHonest, isQuarantined }: Standing, agent: number): Labels {
  if (!isQuarantined || Number.isNaN(errorRate)) return [];
  const errors = `${Math.round(100 * errorRate)}% wrong`;
  if (isHonest) {
    const height = Math.max(2 * LOWEST_LABEL, score - TWO_LINE_OFFSET);
    return [{ at: [agent, height], text: 'Honest', note: errors, colour: HONEST.colour }];
  }
  const height = Math.max(LOWEST_LABEL, score - LABEL_OFFSET);
  return [{ at: [agent, height], text: errors, colour: DISHONEST.colour }];
}

/** The name of the area below the threshold, just under the line and a tenth of the way from its left end. */
function labelQuarantineZone(left: number, agents: number, threshold: number): Labels {
  if (threshold < MIN_LABELLED_THRESHOLD) return [];
  return [{ at: [left + 0.1 * agents, threshold - 0.04], text: 'Quarantine', colour: 'ink' }];
}

const styleOf = ({ isHonest }: Standing): SceneStyle => (isHonest ? HONEST : DISHONEST);

/** A vertical line from the neutral score to the agent's. */
const drawStem = (standing: Standing, agent: number): PlotLine => ({
  positions: [
    [agent, NEUTRAL],
    [agent, standing.score],
  ],
  style: { ...styleOf(standing), label: '', pale: true },
  look: 'thick',
});

function drawDisc(standing: Standing, agent: number): PlotPoint {
  const style = styleOf(standing);
  const name = `Agent ${agent}, ${style.label.toLowerCase()}${standing.isQuarantined ? ', in quarantine' : ''}`;
  return { name, at: [agent, standing.score], style, agent };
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
  const thresholdLine = range.map((end): PlotPosition => [end, threshold]);
  const startLine = range.map((end): PlotPosition => [end, NEUTRAL]);
  const discs = shown.map(drawDisc);
  return {
    kind: 'plot',
    label: 'Trust',
    caption: `wrong results lower it; quarantine is below ${share} of the active agents’ mean`,
    showsFigure: true,
    x: hasLabels ? { label: 'Agent', range, categories: shown.map((_, agent) => String(agent)) } : { range },
    y: { label: 'Trust score', range: [0, 1.05] },
    lines: [
      { positions: thresholdLine, style: { label: '', colour: 'paleGrey' }, look: 'ground' },
      { positions: startLine, style: { label: '', colour: 'grey' } },
      ...shown.map(drawStem),
      { positions: thresholdLine, style: { label: '', colour: 'ink' }, look: 'dashed' },
    ],
    points: hasLabels ? discs.map((disc) => ({ ...disc, size: 'node', room: DISC_ROOM })) : discs,
    landmarks: [
      { at: [range[1] - startLabelWidth / 2, NEUTRAL + 0.03], text: `Start: ${NEUTRAL}`, colour: 'ink' },
      ...labelQuarantineZone(range[0], shown.length, threshold),
      ...(hasLabels ? shown.flatMap(labelAgent) : []),
    ],
  };
}
