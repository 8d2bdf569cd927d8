/** Follows a visitor through an example, and checks after each action what they rely on. */
import { assert } from 'vitest';
import { PlaygroundController } from '../../../../src/app/playground/store/controller.ts';
import type { Example } from '../../../../src/content/examples/example.ts';
import type { PlaygroundDocument } from '../../../../src/content/schema/document.ts';
import { worksAlone } from '../../../../src/document/options.ts';
import { findParameter } from '../../../../src/document/parameters.ts';
import { controlsOf } from '../../../../src/document/presentation.ts';
import { findCounterpart } from '../../../../src/document/sharedSettings.ts';
import { checkValue } from '../../../../src/engine/contract/values.ts';
import { Random } from '../../../tools/fuzz/random.ts';
import { catalog } from '../tweaks.ts';
import { lookAlike, readScreen, type Screen, type ShownRun } from './screen.ts';

/** A screen, with what the visitor remembers of the way there. It is kept apart from the document's own lists. */
interface Moment {
  screen: Screen;
  /** The names that were typed, by the id of their run. */
  typed: Record<string, string>;
  /** The ids of the example's designs that were removed. */
  removed: string[];
  /** The paths of the controls in which the designs are meant to differ. */
  contrasts: string[];
}

export class Walk {
  readonly controller = new PlaygroundController();
  readonly log: string[] = [];
  readonly example: Example;
  readonly random: Random;
  private readonly moments: Moment[] = [];

  constructor(example: Example, seed: number) {
    this.example = example;
    this.random = new Random(seed);
  }

  get document(): PlaygroundDocument {
    return this.controller.state.document;
  }

  get screen(): Screen {
    return this.now.screen;
  }

  private get now(): Moment {
    return this.moments[this.moments.length - 1];
  }

  async start(): Promise<void> {
    await this.controller.open(this.example.document, { time: 0 });
    await this.settle();
    this.moments.push({ screen: readScreen(this.controller), typed: {}, removed: [], contrasts: [] });
    this.noteContrasts(this.screen.runs[0]);
  }

  /** A design that joins may bring a value of its own, such as a tuned one or its module's default. */
  noteContrasts(first: ShownRun): void {
    const paths = [this.example.document, this.document].flatMap((one) => controlsOf(catalog, one));
    const known = this.moments.at(-2)?.screen.runs.map(({ id }) => id) ?? [];
    const joined = this.screen.runs.filter(({ id }) => !known.includes(id));
    const differs = (path: string, { settings }: ShownRun): boolean => {
      if (path === 'agents' && [settings, first.settings].some((one) => worksAlone(catalog, one)))
        return false;
      const own = findCounterpart(catalog, settings, first.settings, path);
      return own !== undefined && own.value !== findParameter(catalog, first.settings, path)?.value;
    };
    this.now.contrasts.push(...paths.filter((path) => joined.some((run) => differs(path, run))));
  }

  async perform(
    description: string,
    act: () => unknown,
    { typed, removed }: { typed?: Moment['typed']; removed?: string } = {},
  ): Promise<void> {
    this.log.push(description);
    const before = this.now;
    await act();
    await this.settle();
    const screen = readScreen(this.controller);
    // A later run may get the id of one that has gone for good.
    const present = [
      ...screen.runs.map(({ id }) => id),
      ...(this.document.aside ?? []).map((run) => run.design),
    ];
    this.moments.push({
      screen,
      typed: Object.fromEntries(
        Object.entries({ ...before.typed, ...typed }).filter(([id]) => present.includes(id)),
      ),
      removed: removed && !removed.startsWith('run ') ? [...before.removed, removed] : before.removed,
      contrasts: [...before.contrasts],
    });
    for (const { id, label, colour } of screen.runs.length > 1 ? screen.runs : []) {
      const old = before.screen.runs.find((run) => run.id === id);
      if (old && before.screen.runs.length > 1) assert.equal(colour, old.colour, `the colour of ${label}`);
    }
  }

  async undo(): Promise<void> {
    if (!this.controller.state.canUndo) return;
    this.log.push('undo');
    this.controller.moveInHistory('undo');
    await this.settle();
    const screen = readScreen(this.controller);
    const earlier = this.moments.findLast((moment) => lookAlike(moment.screen, screen));
    assert.isDefined(earlier, 'an earlier screen');
    this.moments.push({ ...earlier, screen });
  }

  /** What holds after any action. */
  check(): void {
    const { screen, typed, removed, contrasts } = this.now;
    for (const { id, label } of screen.runs) {
      assert.equal(label, typed[String(id)] ?? label, 'a typed name');
      assert.notInclude<unknown>(removed, id, 'a removed run');
    }
    const designs = screen.runs.filter(({ isKept }) => !isKept);
    for (const { path, value, run } of screen.controls) {
      if (contrasts.includes(path)) continue;
      for (const { label, settings } of designs) {
        if (path === 'agents' && worksAlone(catalog, settings)) continue;
        const own = findCounterpart(catalog, settings, screen.runs[run].settings, path);
        if (own && checkValue(own.param, value, path) === null)
          assert.strictEqual(own.value, value, `${path} of ${label}`);
      }
    }
  }

  private settle(): Promise<void> {
    return new Promise((resolve) => this.controller.afterEdits(resolve));
  }
}
