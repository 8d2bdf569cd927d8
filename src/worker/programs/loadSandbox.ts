/** The worker's side of `startEngineWorker`: it loads the sandbox on demand, and reports while a program runs. */
import type { ProgramCompiler } from '../../engine/contract/program.ts';
import { installCompiler } from '../../engine/programs.ts';
import { ownScript } from '../start.ts';
import type { SandboxAddress, SandboxGlobal, SandboxStatus } from './messages.ts';

const REPORT_INTERVAL_MS = 500;
/** The smallest valid module: "\0asm" and version 1. Compiling it tests whether WebAssembly is allowed. */
const EMPTY_WASM_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
const WASM_BLOCKED =
  "Programs need WebAssembly, which is blocked here. The site's administrator must add 'wasm-unsafe-eval' to script-src in the Content-Security-Policy header.";

let address = '';
let compiler: ProgramCompiler | undefined;
let reportedAt = -Infinity;
let idleTimer: ReturnType<typeof setTimeout> | undefined;

const report = (status: SandboxStatus): void => postMessage(status);

/** The timer fires only if the worker returns to its event loop, so a stuck one never reports that it is idle. */
function reportBusy(): void {
  const now = performance.now();
  if (now - reportedAt < REPORT_INTERVAL_MS) return;
  reportedAt = now;
  report({ isInSandbox: true });
  clearTimeout(idleTimer);
  idleTimer = setTimeout(() => {
    reportedAt = -Infinity;
    report({ isInSandbox: false });
  }, REPORT_INTERVAL_MS);
}

/** Synchronous, because a program can turn up in the middle of any call: in a link, a lesson or a study's design. */
function loadCompiler(): ProgramCompiler {
  try {
    void new WebAssembly.Module(EMPTY_WASM_MODULE);
  } catch (cause) {
    throw new Error(WASM_BLOCKED, { cause });
  }
  const scope = globalThis as SandboxGlobal;
  try {
    if (!scope.createProgramCompiler) importScripts(ownScript(address));
    return (scope as Required<SandboxGlobal>).createProgramCompiler({ onEnter: reportBusy });
  } catch (cause) {
    throw new Error('The sandbox for programs could not be loaded. Check the connection and try again.', {
      cause,
    });
  }
}

/** The development server has module workers, which cannot load a script synchronously. */
function preloadBeforeCalls<Service extends object>(service: Service): Service {
  return new Proxy(service, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key);
      if (typeof member !== 'function') return member;
      return (...values: unknown[]) =>
        import(/* @vite-ignore */ address).then(() => member.apply(target, values));
    },
  });
}

/** Lets a worker's service run programs. */
export function withSandbox<Service extends object>(service: Service): Service {
  addEventListener('message', ({ data }: MessageEvent<Partial<SandboxAddress> | null>) => {
    const sandbox = data?.sandbox;
    if (sandbox) address = typeof sandbox === 'string' ? sandbox : URL.createObjectURL(sandbox);
  });
  installCompiler((family, source) => (compiler ??= loadCompiler())(family, source));
  return import.meta.env.DEV ? preloadBeforeCalls(service) : service;
}
