/** Workers around their server, beside the slope that its model descends. */
import { greatest } from 'd3';
import type { FlowNote } from '../../../../../engine/contract/flowPicture.ts';
import { FONT_SIZE } from '../../../drawing/draw/surface.ts';
import { formatCount, formatNumber } from '../../../../common/format.ts';
import type { Place } from '../../../drawing/draw/glide.ts';
import { type Marks, pointAlong, traceCourse } from '../../../drawing/draw/marks.ts';
import { agentLook, BLUE, ORANGE, type Palette } from '../../../drawing/draw/palette.ts';
import { circle } from '../../../drawing/draw/shapes.ts';
import { agentArea, type PanelContext } from '../panel.ts';
import {
  countStates,
  type FlowLayout,
  type FlowOf,
  glideTo,
  noteSample,
  placeOnRing,
  towards,
} from './shared.ts';
import { drawSlope, readDescent } from './slope.ts';

type Scene = FlowOf<'star'>;
type Worker = Scene['workers'][number] & Place;

/** A run leads if its error is below this share of another's. */
const CLEAR_LEAD = 0.9;

function colourOf({ series, muted }: Palette, { state }: Worker): string {
  return { working: series[BLUE], slow: series[ORANGE], waiting: muted, down: muted }[state];
}

/** A worker's link. A slow one that holds up the others fills with its progress. */
function drawSpoke(marks: Marks, worker: Worker, server: Place, hasBarrier: boolean, time: number): void {
  const { surface, palette } = marks;
  const { state, span, radius } = worker;
  const course = [worker, server];
  if (!span) return surface.path({ stroke: palette.grid, width: 1.5 }, (path) => traceCourse(path, course));
  const isSlow = state === 'slow';
  marks.river(course, (isSlow && !hasBarrier ? 0.35 : 0.9) * radius, isSlow);
  if (!isSlow || !hasBarrier) return;
  const between = [towards(worker, server, radius), towards(server, worker, server.radius)];
  const tip = pointAlong(between, (time - span[0]) / (span[1] - span[0]));
  const fill = palette.series[ORANGE];
  surface.path({ stroke: fill, width: 0.56 * radius }, (path) => traceCourse(path, [worker, tip]));
  surface.path({ fill }, (path) => circle(path, tip.x, tip.y, 0.28 * radius));
}

/** A slow worker is named where it is. The state of most others stands at the ring's foot. */
function nameStates(marks: Marks, workers: readonly Worker[], ring: Place): void {
  const { palette, wordSize } = marks;
  const foot = { x: ring.x + 0.72 * ring.radius + 4, y: ring.y + ring.radius - 0.7 * wordSize };
  const [waiting, working] = ['waiting', 'working'].map(
    (one) => workers.filter(({ state }) => state === one).length,
  );
  if (waiting > working) marks.word('waiting', foot, { bold: true });
  else if (working > 0) marks.word('working', foot, { bold: true, fill: palette.series[BLUE] });
  const slow = greatest(
    workers.filter(({ state }) => state === 'slow'),
    ({ x }) => Math.abs(x - ring.x),
  );
  if (!slow) return;
  const side = slow.x < ring.x ? -1 : 1;
  const rise = Math.max(0, Math.abs(slow.y - ring.y) - wordSize / 2);
  const reach = Math.sqrt(Math.max(0, ring.radius ** 2 - rise ** 2)) + 4;
  const y = side > 0 ? Math.min(slow.y, foot.y - wordSize) : slow.y;
  marks.word(
    'slow',
    { x: ring.x + side * reach, y },
    { bold: true, fill: palette.series[ORANGE], anchor: side > 0 ? 'start' : 'end' },
  );
}

/** Beside other runs, only one that is behind is blamed. */
function chooseNote(scene: Scene, { data, peers = [], time }: PanelContext): FlowNote {
  if (peers.length < 2 || !scene.drawback) return scene.note;
  const { recent } = readDescent(data, scene, time);
  const isBehind = peers.some((peer) => readDescent(peer, scene, time).recent < CLEAR_LEAD * recent);
  return isBehind ? scene.drawback : scene.note;
}

export const starLayout: FlowLayout<Scene> = {
  aspect: 2.2,
  minHeight: 72,
  draw(marks, rect, scene, context) {
    const { surface, palette, wordSize, noteSize } = marks;
    // A narrow picture needs more of its width for the note.
    const ringShare = rect.width < 32 * wordSize ? 0.145 : 0.19;
    const margin = 2.8 * wordSize;
    const radius = Math.max(1, Math.min(rect.height / 2 - 2, ringShare * rect.width));
    const ring = { x: rect.x + margin + radius, y: rect.y + rect.height / 2, radius };
    const server = { ...ring, radius: 0.28 * radius };
    const workers = glideTo(marks, context, scene, placeOnRing(scene.workers, ring));
    for (const worker of workers) drawSpoke(marks, worker, server, scene.hasBarrier, context.time);
    for (const worker of workers) {
      surface.path(agentLook(palette, colourOf(palette, worker)), (path) =>
        circle(path, worker.x, worker.y, worker.radius),
      );
      if (worker.isBuffered)
        marks.piece(towards(server, worker, 1.4 * server.radius), 'moving', 0.75 * worker.radius);
    }
    surface.path({ fill: palette.ink }, (path) => circle(path, server.x, server.y, server.radius));
    const size = Math.min(wordSize, Math.floor(0.6 * server.radius));
    if (size >= FONT_SIZE)
      marks.word('Server', server, { fill: palette.paper, bold: true, anchor: 'middle', size });

    const left = ring.x + radius + 4 * wordSize;
    const width = rect.x + rect.width - left;
    const note = chooseNote(scene, context);
    const { text, detail = '', isBad } = note;
    const hasTwoLines = rect.height > 8 * noteSize;
    const line = { x: left, y: rect.y + 0.7 * noteSize };
    marks.note(hasTwoLines ? { text, isBad } : note, line, width);
    if (hasTwoLines)
      marks.note({ text: detail }, { x: left, y: line.y + 1.2 * noteSize }, width, {
        bold: false,
        size: wordSize,
      });
    nameStates(marks, workers, ring);
    const top = (hasTwoLines ? 4 : 1.8) * noteSize;
    const { steps, errors } = drawSlope(
      marks,
      { x: left, y: rect.y + top, width, height: rect.height - top },
      scene,
      context,
    );
    const [first, last] = [errors.at(0), errors.at(-1)].map((error = NaN) => formatNumber(error, 2));
    return {
      // Messages leave and reach an agent's first area.
      areas: [
        ...agentArea(context, scene.server, server, 'Holds the model'),
        ...workers.flatMap((one) => agentArea(context, one.agent, one, `As a worker: ${one.state}`)),
      ],
      legend: scene.hasBarrier
        ? [{ label: 'Finished update', mark: 'box', colour: marks.pieceColour('moving') }]
        : [],
      note: noteSample(workers.length, context.data.n, 'worker'),
      description: `Workers: ${countStates(workers)}. In ${formatCount(steps, 'step')}, the model’s error went from ${first} to ${last}.`,
    };
  },
  table(scene, { data, time }) {
    const { steps, errors } = readDescent(data, scene, time);
    return {
      headers: ['Agent', 'State', 'Computes from (s)', 'Until (s)', 'Model’s steps', 'Model’s error'],
      rows: scene.workers.map(({ agent, state, span }) => [
        agent,
        state,
        ...(span ?? ['', '']),
        steps,
        errors.at(-1) ?? '',
      ]),
    };
  },
};
