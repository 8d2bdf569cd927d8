import type { Command } from '../contract/command.ts';
import { atOnce, type Pausing, resultOf } from '../contract/pausing.ts';
import { SAMPLE } from './events.ts';
import type { Running } from './running.ts';

/** A world whose agents have yet to begin. */
interface Unbegun extends Running {
  addCommand(command: Command): void;
}

/** What comes before the first event: every part builds its state, and then a thousand agents may each tell a thousand. */
export class Beginning {
  isOver = false;
  /** Until this is through no layer has a state. Only who wants to look before the agents begin need ask for it. */
  readonly building: Pausing;
  private readonly world: Unbegun;
  /** Where it yields a number, that is what was done since beside messages, and a stride may end. */
  private readonly steps: Pausing;

  constructor(world: Unbegun, commands: readonly Command[]) {
    this.world = world;
    this.building = statesOf(world);
    this.steps = stepsOf(world, commands);
  }

  /** Goes on for about so much, as `handled` counts. True once all have begun. */
  goOn(atMost = Infinity): boolean {
    return this.isOver || atOnce(this.goingOn(atMost));
  }

  /** The same with pauses. */
  *goingOn(atMost: number): Pausing<boolean> {
    yield* this.building;
    let last = this.world.handled + atMost;
    while (!this.isOver) {
      if (this.world.handled >= last) return false;
      let step = this.steps.next();
      for (; !step.done && step.value === undefined; step = this.steps.next()) yield;
      if (step.done) this.isOver = true;
      else last -= Number(step.value);
      yield;
    }
    return true;
  }
}

function* statesOf({ layers }: Unbegun): Pausing {
  // Populations first: what agents are like is known to every other layer from its start.
  const order = [...layers].sort((a, b) => Number(b.path === 'population') - Number(a.path === 'population'));
  for (const layer of order) {
    yield;
    layer.state = yield* resultOf(layer.module.init(layer.host, layer.values));
  }
  yield;
}

function* stepsOf(world: Unbegun, commands: readonly Command[]): Pausing {
  for (const layer of world.layers) yield* layer.begin();
  for (const command of commands) world.addCommand(command);
  if (world.options.samples) world.queue.push(SAMPLE, 0, 0, 0, 0, 0, false);
}
