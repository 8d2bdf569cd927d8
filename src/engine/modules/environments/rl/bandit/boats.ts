/** The first arm as a fishing ground. Over each boat at sea stand its catch and what the other boats cost it. */
import type { Host } from '../../../../contract/host.ts';
import { drawBlock } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { crowdingOf } from './arms.ts';
import { type Crowd, MAX_AGENTS_OBSERVED } from './crowd.ts';
import type { Values } from './params.ts';

const CATCH: SceneStyle = { label: 'Catch', colour: 'blue' };
const LOST: SceneStyle = { label: 'Lost to other boats', colour: 'grey', isMissing: true };
const FEE: SceneStyle = { label: 'Pays a fee', colour: 'ochre', glyph: '$' };
const AT_SEA: SceneStyle = { label: '', colour: 'ink' };
const IN_PORT: SceneStyle = { label: '', colour: 'grey' };
const WATER: SceneStyle = { label: '', colour: 'cyan', pale: true };

/** Heights in a unit square. A column is as high as the catch of a boat that fishes alone. */
const [SEA, COLUMN_FOOT, COLUMN_HEIGHT, COIN] = [0.16, 0.36, 0.54, 0.97];
const [HULL, SAIL] = [0.05, 0.11];
/** The row has this many places, unless there are more boats. */
const PLACES = 18;

export function boatsScene(crowd: Crowd, { alive }: Host, values: Values): PlotScene {
  const boats = [...crowd.latestArm.keys()];
  const isAtSea = (agent: number): boolean => crowd.latestArm[agent] === 0 && alive[agent] === 1;
  const [atSea, ashore] = [boats.filter(isAtSea), boats.filter((agent) => !isAtSea(agent))];
  const inPort = ashore.filter((agent) => alive[agent]).length;
  const alone = values.arms[0][0];
  const loss = crowdingOf(values) * Math.max(0, atSea.length - 1);
  const caught = alone > loss ? (COLUMN_HEIGHT * (alone - loss)) / alone : 0;
  const drawn = [...atSea, ...ashore].slice(0, MAX_AGENTS_OBSERVED);
  const width = 1 / Math.max(PLACES, drawn.length);
  const shore = Math.min(1, atSea.length * width);

  const sails: PlotLine[] = [];
  const points = [drawBlock('Sea', WATER, [shore / 2, SEA - 0.03], [shore, 0.04])];
  for (const [place, agent] of drawn.entries()) {
    const style = isAtSea(agent) ? AT_SEA : IN_PORT;
    const x = (place + 0.5) * width;
    const [mast, boom] = [x - 0.2 * width, SEA + HULL + 0.01];
    const positions: PlotLine['positions'] = [
      [mast, boom],
      [mast, boom + SAIL],
      [x + 0.38 * width, boom],
    ];
    sails.push({ positions, style, look: 'filled' });
    points.push({ ...drawBlock(`Boat ${agent}`, style, [x, SEA], [0.85 * width, HULL]), agent });
    if (style === IN_PORT) continue;
    points.push(
      drawBlock(LOST.label, LOST, [x, COLUMN_FOOT + caught], [0.7 * width, COLUMN_HEIGHT - caught]),
      drawBlock(CATCH.label, CATCH, [x, COLUMN_FOOT], [0.8 * width, caught]),
    );
    if (values.fee * loss > 0)
      points.push({ name: FEE.label, style: FEE, at: [x, COIN], size: 'node', room: [0.9 * width, 0.12] });
  }
  return {
    kind: 'plot',
    label: 'Boats',
    caption: 'a column is what a boat would catch alone',
    isLabelled: true,
    totals: {
      label: 'The fleet’s catch on an average day',
      minScale: 4 * alone,
      bars: [[{ label: 'Tonnes', colour: CATCH.colour, metric: 'environment.yield' }]],
    },
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: sails,
    points,
    landmarks: [
      { at: [0, 0.03], text: `${atSea.length} at sea today`, isLarge: true, anchor: 'start' },
      { at: [1, 0.03], text: `${inPort} in port`, isLarge: true, anchor: 'end' },
    ],
    data: [{ 'At sea': atSea.length, 'In port': inPort, 'Catch per boat': Math.max(0, alone - loss) }],
  };
}
