/**
 * Turns the source of a user's program into an ordinary engine module. It runs the program once in the sandbox to
 * read what it declares, validates that, and passes it to the adapter of the program's family.
 */
import type { ProgramCompiler, ProgramFamily, ProgramModule } from '../../engine/contract/program.ts';
import { EFFECT } from './abi.ts';
import { DeclarationError, readDeclaration } from './declaration.ts';
import { loadProgram, parsePair, readError } from './exchange.ts';
import guestSource from './guest.ts?raw';
import { type ImageOwner, Machine } from './machine.ts';
import { ARCHITECTURE_NAMES, createArchitecture } from './module/architecture.ts';
import { createLearner, LEARNER_NAMES } from './module/learner.ts';
import { createProtocol, PROTOCOL_NAMES } from './module/protocol.ts';
import { prepare, stripTypes } from './prepare.ts';
import { lineInStack, ProgramError } from './programError.ts';

const MAX_CACHED_PROGRAMS = 16;
const MAX_DECLARATION_LENGTH = 100_000;

const adapters = {
  protocol: { reserved: PROTOCOL_NAMES, create: createProtocol },
  learner: { reserved: LEARNER_NAMES, create: createLearner },
  architecture: { reserved: ARCHITECTURE_NAMES, create: createArchitecture },
};

export interface CompilerOptions {
  /** Wraps each compilation, which runs the program's top level. */
  guard?: <T>(work: () => T) => T;
  /** Called before the guest handles an event, and before it compiles. */
  onEnter?: () => void;
}

/** The line of a declared field: each key of its path is looked for from the line of the previous one. */
function findLine(source: string, start: number | undefined, path: readonly string[]): number | undefined {
  const lines = source.split('\n');
  return path.reduce((line, key) => {
    const found = lines.findIndex((text, i) => i + 1 >= (line ?? 1) && text.includes(key));
    return found < 0 ? line : found + 1;
  }, start);
}

/** QuickJS evaluates the guest runtime as a script, in which `export` is not allowed. */
const createMachine = (): Machine =>
  new Machine(stripTypes(guestSource).replace('export function createRuntime', 'function createRuntime'));

function compile(
  machine: Machine,
  family: ProgramFamily,
  source: string,
  onEnter: () => void,
): ProgramModule {
  const { code, members, paramLines } = prepare(source, family);
  const owner: ImageOwner = { image: null };
  onEnter();
  const result = loadProgram(machine, owner, code);
  if (result.kind === EFFECT.error) throw readError(result);
  if (result.text.length > MAX_DECLARATION_LENGTH)
    throw new ProgramError('The object passed to agent is too large. Keep data in variables or me.state.');
  // Saves the guest's memory after loading. Every run of the program starts from this image.
  machine.flush(owner);
  // The stack is that of the call of `agent`, and gives the line from which an invalid field is sought.
  const [fields, stack] = parsePair(result.text);
  try {
    const { reserved, create } = adapters[family];
    const declaration = readDeclaration(fields, family, reserved);
    const declared = Object.keys(declaration.params);
    for (const [key, line] of paramLines) {
      const expected = declared.length > 0 ? `; expected one of ${declared.join(', ')}` : '';
      if (!declared.includes(key))
        throw new ProgramError(`me.params.${key} is not declared in params${expected}.`, line);
    }
    const program = { ...declaration, machine, image: owner.image, members, onEnter };
    return create(program) as ProgramModule;
  } catch (error) {
    if (!(error instanceof DeclarationError)) throw error;
    const start = typeof stack === 'string' ? lineInStack(stack) : undefined;
    throw new ProgramError(error.message, findLine(source, start, error.path));
  }
}

/** QuickJS starts at the first compilation. The latest programs are cached. */
export function createCompiler({
  guard = (work) => work(),
  onEnter = () => undefined,
}: CompilerOptions = {}): ProgramCompiler {
  const cache = new Map<string, ProgramModule>();
  let shared: Machine | undefined;
  return (family, source) => {
    const key = `${family} ${source}`;
    const machine = (shared ??= createMachine());
    const module = cache.get(key) ?? guard(() => compile(machine, family, source, onEnter));
    // A Map keeps the order of insertion, so this makes the program the most recently used.
    cache.delete(key);
    cache.set(key, module);
    for (const old of [...cache.keys()].slice(0, -MAX_CACHED_PROGRAMS)) cache.delete(old);
    return module;
  };
}
