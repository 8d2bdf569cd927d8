/**
 * Names of the module API in earlier releases. Custom modules may still use them; the project's own code does not.
 * Each interface takes the type that extends it, so that a former name has the same type as the current one.
 */

/** The current name of each former member of `Host`. */
export const FORMER_HOST_NAMES = {
  dice: 'moduleRandom',
  timesAtMost: 'maxAttempts',
  lasts: 'stepDuration',
  patience: 'timeout',
  hears: 'reportDirectMessage',
} as const;

export const FORMER_LOG_NAMES = {
  did: 'recordActivity',
  told: 'recordMessage',
  handedIn: 'recordResult',
  failed: 'recordFailure',
  stands: 'recordMove',
} as const;

export const FORMER_HOOK_NAMES = {
  wake: 'onTimer',
  sense: 'observe',
  perform: 'step',
  featuresAtMost: 'maxActiveFeatures',
  garbled: 'corrupted',
  timesAtMost: 'maxAttempts',
  lasts: 'stepDuration',
  patience: 'timeout',
} as const;

type Member<T, Name> = T[Name & keyof T];

export interface FormerHost<T> {
  /** @deprecated Use `moduleRandom`. */
  readonly dice: Member<T, 'moduleRandom'>;
  /** @deprecated Use `maxAttempts`. */
  readonly timesAtMost: number;
  /** @deprecated Use `stepDuration`. */
  lasts: Member<T, 'stepDuration'>;
  /** @deprecated Use `timeout`. */
  patience: Member<T, 'timeout'>;
  /** @deprecated Use `reportDirectMessage`. */
  hears: Member<T, 'reportDirectMessage'>;
}

export interface FormerWorkLog<T> {
  /** @deprecated Use `recordActivity`. */
  did: Member<T, 'recordActivity'>;
  /** @deprecated Use `recordMessage`. */
  told: Member<T, 'recordMessage'>;
  /** @deprecated Use `recordResult`. */
  handedIn: Member<T, 'recordResult'>;
  /** @deprecated Use `recordFailure`. */
  failed: Member<T, 'recordFailure'>;
  /** @deprecated Use `recordMove`. */
  stands: Member<T, 'recordMove'>;
}

export interface FormerPlay<T> {
  /** @deprecated Use `observe`. */
  sense: Member<T, 'observe'>;
  /** @deprecated Use `step`. */
  perform: Member<T, 'step'>;
}

export interface FormerTraining {
  /** @deprecated Use `isRegression`. */
  foretellsNumbers(): boolean;
}

export interface FormerHooks<T> {
  /** @deprecated Use `onTimer`. */
  wake?: Member<T, 'onTimer'>;
}

export interface FormerPlayHooks<T> {
  /** @deprecated Use `observe`. */
  sense?: Member<T, 'observe'>;
  /** @deprecated Use `step`. */
  perform?: Member<T, 'step'>;
  /** @deprecated Use `maxActiveFeatures`. */
  featuresAtMost?: Member<T, 'maxActiveFeatures'>;
}

export interface FormerTrainingHooks<S, H, V> {
  /** @deprecated Use `isRegression`, which takes only the values. */
  foretellsNumbers?(state: S, host: H, values: V): boolean;
}

export interface FormerRemedyHooks<T> {
  /** @deprecated Use `corrupted`. */
  garbled?: Member<T, 'corrupted'>;
  /** @deprecated Use `maxAttempts`. */
  timesAtMost?: Member<T, 'maxAttempts'>;
  /** @deprecated Use `stepDuration`. */
  lasts?: Member<T, 'stepDuration'>;
  /** @deprecated Use `timeout`. */
  patience?: Member<T, 'timeout'>;
}

/** A base class whose former names read the current members. They are on its prototype, so they cost a run nothing. */
export function classWithFormerNames<Former>(names: Record<keyof Former, string>): new () => Former {
  const base = class {};
  for (const [former, current] of Object.entries<string>(names))
    Object.defineProperty(base.prototype, former, {
      get(this: Record<string, unknown>) {
        return this[current];
      },
    });
  return base as new () => Former;
}

export const withFormerPlayNames = <T extends Record<'observe' | 'step', unknown>>(
  play: T,
): T & { sense: T['observe']; perform: T['step'] } => ({ ...play, sense: play.observe, perform: play.step });

/** Adds `foretellsNumbers`. The environment's hook of that name, if it has one, answers for both names. */
export function withFormerTrainingNames<T extends { isRegression: () => boolean }, S, H, V>(
  training: T,
  layer: {
    module: { foretellsNumbers?(state: S, host: H, values: V): boolean };
    state: S;
    host: H;
    values: V;
  },
): T & { foretellsNumbers: () => boolean } {
  const isRegression = (): boolean =>
    layer.module.foretellsNumbers?.(layer.state, layer.host, layer.values) ?? training.isRegression();
  return { ...training, isRegression, foretellsNumbers: isRegression };
}
