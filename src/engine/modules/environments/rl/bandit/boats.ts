/** The first arm as a fishing ground. Over each boat at sea stand its catch and what the other boats cost it. */
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import { drawBlock } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { crowdingOf } from './arms.ts';
import { type Crowd, MAX_AGENTS_OBSERVED } from './crowd.ts';
import type { Values } from './params.ts';

const CATCH: SceneStyle = { label: 'Catch', colour: 'blue' };
const LOST: SceneStyle = { label: 'Lost to other boats', colour: 'wrong', pale: true };
const AT_SEA: SceneStyle = { label: '', colour: 'ink' };
const IN_PORT: SceneStyle = { label: '', colour: 'grey' };

/** Heights in a unit square. A column is as high as the catch of a boat that fishes alone. */
const [PORT, SEA, COLUMN_FOOT, COLUMN_HEIGHT] = [0, 0.28, 0.44, 0.44];
const [HULL, SAIL] = [0.04, 0.085];
/** A row has this many places, unless it has more boats. */
const PLACES = 18;
const WATER = drawBlock('Sea', { label: '', colour: 'cyan', pale: true }, [0.5, SEA - 0.02], [1, 0.03]);

export function boatsScene(crowd: Crowd, { alive }: Host, values: Values): PlotScene {
  const boats = [...crowd.latestArm.keys()];
  const isAtSea = (agent: number): boolean => crowd.latestArm[agent] === 0 && alive[agent] === 1;
  const [atSea, inPort] = [boats.filter(isAtSea), boats.filter((agent) => !isAtSea(agent))];
  const alone = values.arms[0][0];
  const loss = crowdingOf(values) * Math.max(0, atSea.length - 1);
  const caught = alone > loss ? (COLUMN_HEIGHT * (alone - loss)) / alone : 0;

  const sails: PlotLine[] = [];

  function drawRow(agents: number[], y: number, style: SceneStyle): PlotPoint[] {
    const drawn = agents.slice(0, MAX_AGENTS_OBSERVED);
    const width = 1 / Math.max(PLACES, drawn.length);
    return drawn.flatMap((agent, place): PlotPoint[] => {
      const x = (place + 0.5) * width;
      const boat = { ...drawBlock(`Boat ${agent}`, style, [x, y], [0.85 * width, HULL]), agent };
      const [mast, boom] = [x - 0.2 * width, y + HULL + 0.01];
      const positions: PlotLine['positions'] = [
        [mast, boom],
        [mast, boom + SAIL],
        [x + 0.38 * width, boom],
      ];
      sails.push({ positions, style, look: 'filled' });
      if (style === IN_PORT) return [boat];
      return [
        boat,
        drawBlock(CATCH.label, CATCH, [x, COLUMN_FOOT], [0.8 * width, caught]),
        drawBlock(LOST.label, LOST, [x, COLUMN_FOOT + caught], [0.8 * width, COLUMN_HEIGHT - caught]),
      ];
    });
  }

  const points = [WATER, ...drawRow(atSea, SEA, AT_SEA), ...drawRow(inPort, PORT, IN_PORT)];
  const result = `each ${alone < loss ? 'loses' : 'catches'} ${formatFixed(Math.abs(alone - loss))}`;
  const fee = values.fee > 0 ? `, pays ${formatFixed(values.fee * loss)}` : '';
  return {
    kind: 'plot',
    label: 'Boats',
    caption: 'a column is what a boat would catch alone',
    isLabelled: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: sails,
    points,
    landmarks: [
      {
        at: [0, 0.96],
        text: atSea.length > 0 ? `Now ${atSea.length} at sea: ${result}${fee}` : 'None at sea',
        isLarge: true,
        anchor: 'start',
      },
      { at: [0, 0.19], text: `${inPort.length} in port`, isLarge: true, anchor: 'start' },
    ],
    data: [{ 'At sea': atSea.length, 'In port': inPort.length, 'Catch per boat': alone - loss }],
  };
}
