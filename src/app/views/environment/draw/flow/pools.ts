/** Recommenders, grouped by their best guess. Their tries fill one large pool, or many small ones. */
import { easeSinInOut, groups, max, range, sort } from 'd3';
import { formatNumber } from '../../../../common/format.ts';
import type { Place } from '../../../drawing/draw/glide.ts';
import { LabelPlacer } from '../../../drawing/draw/labels.ts';
import { type Course, type Marks, pointAlong, traceCourse } from '../../../drawing/draw/marks.ts';
import { agentLook, BLUE, ORANGE } from '../../../drawing/draw/palette.ts';
import { circle, cross, roundedRect } from '../../../drawing/draw/shapes.ts';
import type { Point, Rect } from '../../../drawing/draw/surface.ts';
import { agentArea } from '../panel.ts';
import {
  compareFlows,
  countStates,
  type FlowLayout,
  type FlowOf,
  glideTo,
  noteSample,
  progressSince,
} from './shared.ts';

type Scene = FlowOf<'pools'>;
type Learner = Scene['learners'][number];
type Seat = Learner & Place;

/** Between groups, in seats. */
const GROUP_GAP = 0.4;
/** In seconds of playback. */
const SINKING_SECONDS = 1.2;
const CURVE_STEPS = 16;
/** A lower picture has no room for the count of its ticks. */
const MIN_HEIGHT_WITH_COUNT = 110;

const isWrong = ({ guess, favourite }: Learner): boolean => guess >= 0 && guess !== favourite;
const nameOption = ({ options }: Scene, option: number): string => options[option] ?? 'Nothing yet';

/** A course that leaves and arrives upright. */
const sink = (from: Point, to: Point): Course =>
  range(CURVE_STEPS + 1).map((step) => ({
    x: from.x + (to.x - from.x) * easeSinInOut(step / CURVE_STEPS),
    y: from.y + ((to.y - from.y) * step) / CURVE_STEPS,
  }));

/** One row, by guess, with the wrong ones last in each group. The result is in the order of the agents. */
function seatLearners({ pieceSize, wordSize }: Marks, rect: Rect, { learners, options }: Scene): Seat[] {
  const ordered = sort(learners, ({ guess }) => guess, isWrong);
  const guesses = [...new Set(ordered.map(({ guess }) => guess))];
  const pitch = Math.min(
    2.3 * pieceSize,
    rect.width / (learners.length + GROUP_GAP * Math.min(options.length, learners.length)),
  );
  const first = rect.x + (rect.width - pitch * (learners.length - 1 + GROUP_GAP * (guesses.length - 1))) / 2;
  return learners.map((one) => ({
    ...one,
    x: first + pitch * (ordered.indexOf(one) + GROUP_GAP * guesses.indexOf(one.guess)),
    y: rect.y + 1.4 * wordSize + 0.55 * pitch,
    radius: 0.44 * pitch,
  }));
}

/** A frame and a name for each guess. The larger groups are named first. */
function drawGroups(
  { surface, palette, wordSize }: Marks,
  rect: Rect,
  seats: readonly Seat[],
  scene: Scene,
): void {
  const placer = new LabelPlacer(surface, {
    ...rect,
    x: rect.x - wordSize,
    width: rect.width + 2 * wordSize,
  });
  const byGuess = groups(
    sort(seats, ({ x }) => x),
    ({ guess }) => guess,
  );
  for (const [guess, members] of sort(byGuess, ([, { length }]) => -length)) {
    const [{ x, y, radius }] = members;
    const reach = 1.22 * radius;
    const frame = {
      x: x - reach,
      y: y - reach,
      width: members[members.length - 1].x - x + 2 * reach,
      height: 2 * reach,
    };
    surface.path({ fill: palette.paper, stroke: palette.muted }, (path) =>
      roundedRect(path, frame, 0.99 * reach),
    );
    const isUnanimous = byGuess.length === 1 && seats.length > 1 && guess >= 0;
    const name = `${isUnanimous ? 'All recommend ' : ''}${nameOption(scene, guess)}`;
    placer.place(name, frame.x + frame.width / 2, rect.y + 0.65 * wordSize, {
      fill: palette.ink,
      size: wordSize,
      anchor: 'middle',
    });
  }
}

function drawLearner({ surface, palette }: Marks, seat: Seat): void {
  const { x, y, radius, guess } = seat;
  const fill = guess < 0 ? palette.muted : palette.series[isWrong(seat) ? ORANGE : BLUE];
  surface.path(agentLook(palette, fill), (path) => circle(path, x, y, radius));
  if (guess < 0) return;
  const arm = 0.32 * radius;
  const tick = [
    { x: x - 1.3 * arm, y },
    { x: x - 0.4 * arm, y: y + arm },
    { x: x + 1.3 * arm, y: y - arm },
  ];
  surface.path({ stroke: palette.paper, width: radius / 6 }, (path) =>
    isWrong(seat) ? cross(path, x, y, arm) : traceCourse(path, tick),
  );
}

/** The river from all seats into the common pool. */
function drawCatchment(marks: Marks, seats: readonly Seat[], pool: Place): void {
  const reach = max(seats, ({ x, radius }) => Math.abs(x - pool.x) + radius) ?? 0;
  const bank = (side: number): Course =>
    sink({ x: pool.x + side * reach, y: seats[0].y }, { x: pool.x + side * pool.radius, y: pool.y });
  marks.riverBetween(bank(-1), bank(1));
}

/** What the ticks count. The header above them has the share of all picks in finished runs, which is another figure. */
const countTicks = ({ learners }: Scene): string =>
  `This run: ${learners.filter(({ guess, favourite }) => guess === favourite).length} of ${learners.length} know the favourite now`;

const describeMisfits = (count: number): string =>
  `${count === 1 ? '1 audience prefers' : `${count} audiences prefer`} another show`;

export const poolsLayout: FlowLayout<Scene> = {
  aspect: 2.4,
  minHeight: 72,
  draw(marks, room, scene, context) {
    const { surface, palette, noteSize, wordSize } = marks;
    const { pooled } = scene;
    const countRoom = room.height < MIN_HEIGHT_WITH_COUNT ? 0 : 1.4 * wordSize;
    const rect = { ...room, y: room.y + countRoom, height: room.height - countRoom };
    if (countRoom > 0)
      marks.note(
        { text: countTicks(scene) },
        { x: room.x + room.width / 2, y: room.y + countRoom / 2 },
        room.width,
        { anchor: 'middle', size: wordSize },
      );
    const places = seatLearners(marks, rect, scene);
    const seats = glideTo(marks, context, scene, places);
    const [middle, bottom] = [rect.x + rect.width / 2, rect.y + rect.height];
    const depth = Math.max(1, bottom - places[0].y - 1.3 * places[0].radius);
    const compared = compareFlows(context, scene);
    const mostTries = (flows: Scene[]): number =>
      max(
        flows.flatMap(({ learners }) => learners),
        ({ tries }) => tries,
      ) || 1;
    // A pool's area is its tries, on the largest scale at which the common pool and the separate ones fit.
    const scale = Math.min(
      (0.34 * depth) / Math.sqrt(mostTries(compared)),
      places[0].radius / Math.sqrt(mostTries(compared.filter((one) => !one.pooled))),
    );
    const common = pooled
      ? { x: middle, y: bottom - 0.37 * depth, radius: scale * Math.sqrt(pooled) }
      : undefined;
    const level = bottom - 1.3 * noteSize - 0.2 * depth;
    const pools = seats.map(
      ({ x, tries = 0 }) => common ?? { x, y: level, radius: scale * Math.sqrt(tries) },
    );

    if (common) drawCatchment(marks, seats, common);
    else for (const [i, seat] of seats.entries()) marks.river([seat, pools[i]], 0.7 * seat.radius);
    for (const { at, agent } of scene.sample) {
      const index = seats.findIndex((seat) => seat.agent === agent);
      const progress = progressSince(context, at, SINKING_SECONDS);
      if (index >= 0 && progress !== undefined)
        marks.piece(
          pointAlong(sink(seats[index], pools[index]), progress),
          'moving',
          0.85 * seats[index].radius,
        );
    }
    surface.path({ fill: marks.pieceColour('moving') }, (path) => {
      for (const { x, y, radius } of new Set(pools)) circle(path, x, y, radius);
    });
    drawGroups(marks, rect, places, scene);
    for (const seat of seats) drawLearner(marks, seat);

    const misfits = scene.learners.filter(isWrong).length;
    if (common && pooled) {
      const tries = `${formatNumber(pooled)}${common.radius > 2.7 * wordSize ? ' tries' : ''}`;
      marks.word(tries, common, { fill: palette.ink, bold: true, anchor: 'middle' });
      const [reach, y] = [0.34 * depth + wordSize, bottom - 2 * noteSize];
      const width = Math.min(10.5 * noteSize, rect.width / 2 - reach);
      marks.wrappedNote(scene.note, { x: middle - reach, y }, width, { anchor: 'end' });
      if (misfits > 0)
        marks.wrappedNote({ text: describeMisfits(misfits), isBad: true }, { x: middle + reach, y }, width);
    } else
      marks.note(scene.note, { x: middle, y: bottom - 0.7 * noteSize }, rect.width, { anchor: 'middle' });
    return {
      areas: seats.flatMap((one) =>
        agentArea(
          context,
          one.agent,
          one,
          `Rates highest: ${nameOption(scene, one.guess)}`,
          `Its audience prefers ${nameOption(scene, one.favourite)}`,
        ),
      ),
      legend: [
        { label: 'Knows the favourite now, in this run', mark: 'symbol', colour: palette.series[BLUE] },
        { label: 'Try (a sample)', isSample: true, mark: 'box', colour: marks.pieceColour('moving') },
      ],
      note: noteSample(seats.length, context.data.n, 'recommender'),
      description: `Best guesses: ${countStates(seats.map(({ guess }) => ({ state: nameOption(scene, guess) })))}. ${describeMisfits(misfits)}.`,
    };
  },
  table: (scene) => ({
    headers: ['Agent', 'Best guess', 'Its audience’s favourite', 'Tries known'],
    rows: scene.learners.map(({ agent, guess, favourite, tries = '' }) => [
      agent,
      nameOption(scene, guess),
      nameOption(scene, favourite),
      tries,
    ]),
  }),
};
