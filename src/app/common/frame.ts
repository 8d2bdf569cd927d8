/**
 * An animation frame has two phases. First the clocks tick, and React renders what that changes. Then each picture is
 * painted once, however many ticks and renders have asked for it.
 */
type Task = (now: number) => void;

const ticks = new Set<Task>();
const paints = new Set<Task>();
let isRequested = false;

/** A task that is requested again while it runs waits for the next frame. So do those after one that throws. */
function runAll(tasks: Set<Task>, now: number): void {
  for (const task of Array.from(tasks)) {
    tasks.delete(task);
    task(now);
  }
}

function requestFrame(): void {
  if (isRequested) return;
  isRequested = true;
  // Two callbacks, because React renders in the microtasks between them.
  requestAnimationFrame((now) => runAll(ticks, now));
  requestAnimationFrame((now) => {
    try {
      runAll(paints, now);
    } finally {
      isRequested = false;
      if (ticks.size + paints.size > 0) requestFrame();
    }
  });
}

/** Calls `tick` at the start of the next frame, with that frame's timestamp. */
export function requestTick(tick: Task): void {
  ticks.add(tick);
  requestFrame();
}

/** Calls `paint` once before the browser next paints, after the ticks and their renders. */
export function requestPaint(paint: () => void): void {
  paints.add(paint);
  requestFrame();
}
