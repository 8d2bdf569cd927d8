import type { Command } from '../contract/command.ts';
import { atOnce, isPauseDue, type Resumable, resultOf } from '../contract/resumable.ts';
import { SAMPLE } from './queue/events.ts';
import type { Layer } from './host/layer.ts';
import { renumberCommand } from './commandTargets.ts';
import type { WorldContext } from './worldContext.ts';

interface StartingWorld extends WorldContext {
  addCommand(command: Command): void;
}

/**
 * Runs the `init`, `start` and `begin` hooks of each layer (a module of the run) before the first event. This can be
 * long, so it is resumable, and a call does only a limited amount of work. Work is counted in `world.handled`.
 */
export class Startup {
  isOver = false;
  /** Runs the `init` hooks. Layers have no state until it is finished. */
  readonly initialization: Resumable;
  private readonly world: StartingWorld;
  /** A yielded number is work done besides sending messages, and marks a point where the limit is checked. */
  private readonly steps: Resumable;
  /**
   * The value of `world.handled` at which the current call returns. That counter sees only messages, so other
   * work lowers the limit instead.
   */
  private limit = Infinity;

  constructor(world: StartingWorld, commands: readonly Command[]) {
    this.world = world;
    this.initialization = initializeLayers(world);
    this.steps = this.startLayers(commands);
  }

  /** Does about `maxWork` units of work. Returns true once every layer has started. */
  advance(maxWork = Infinity): boolean {
    return this.isOver || atOnce(this.advanceResumable(maxWork));
  }

  /** The resumable form of `advance`. */
  *advanceResumable(maxWork: number): Resumable<boolean> {
    yield* this.initialization;
    this.limit = this.world.handled + maxWork;
    while (!this.isOver) {
      if (this.world.handled >= this.limit) return false;
      const step = yield* this.runToNextLimitCheck();
      if (step.done) this.isOver = true;
      else this.limit -= Number(step.value);
      yield;
    }
    return true;
  }

  /** Runs `steps` until it yields a number or ends. Any other yield is only a chance to pause. */
  private *runToNextLimitCheck(): Resumable<IteratorResult<unknown>> {
    for (;;) {
      const step = this.steps.next();
      if (step.done || step.value !== undefined) return step;
      yield;
    }
  }

  private *startLayers(commands: readonly Command[]): Resumable {
    const { world } = this;
    for (const layer of world.layers) {
      let nextAgent = 0;
      while (layer.module.start && nextAgent < world.n) {
        nextAgent = this.startAgents(layer, nextAgent);
        // `startAgents` has already counted its work.
        yield 0;
      }
      yield* layer.begin();
    }
    for (const command of commands) world.addCommand(renumberCommand(world, command));
    // The first sample event is due at time 0.
    if (world.options.samples) world.queue.schedule(SAMPLE, 0);
  }

  /** Starts a few agents, stopping after one that sends messages. Returns the next agent. */
  private startAgents({ module, state, host, values }: Layer, first: number): number {
    const { world } = this;
    const handledBefore = world.handled;
    for (let agent = first; agent < world.n; agent++) {
      module.start?.(state, host, values, agent);
      // Starting an agent costs one unit of work.
      this.limit -= 1;
      const hasSent = world.handled !== handledBefore;
      if (handledBefore >= this.limit || hasSent || isPauseDue(agent, 32)) return agent + 1;
    }
    return world.n;
  }
}

function* initializeLayers({ layers }: WorldContext): Resumable {
  // The population goes first, because other layers read its traits in their `init`.
  const population = layers.filter(({ path }) => path === 'population');
  const others = layers.filter(({ path }) => path !== 'population');
  for (const layer of [...population, ...others]) {
    yield;
    layer.state = yield* resultOf(layer.module.init(layer.host, layer.values));
  }
  yield;
}
