/** Program files, which open in a default scenario like data files do. */
import type { ProgramFamily } from '../engine/contract/program.ts';

export const isProgramFile = (name: string): boolean => /\.[cm]?[jt]s$/i.test(name);

const COMMENTS = /\/\/.*|\/\*[^]*?(?:\*\/|$)/g;
const PROTOCOL_API = /\bme\.(input|deliver|estimate|lead|decide|commit|reply)\b/;

/** The role of a program, from the handler that only that role has. */
export function guessFamily(source: string): ProgramFamily {
  const code = source.replace(COMMENTS, '');
  const declaration = code.slice(Math.max(0, code.search(/\bagent\(/)));
  // Matches the name as a key of an object: a method, a field or a shorthand.
  const declares = (name: string): boolean => new RegExp(`[{,]\\s*${name}\\s*[(:,}]`).test(declaration);
  if (declares('act') && !PROTOCOL_API.test(code)) return 'learner';
  return declares('assign') && !declares('onMessage') ? 'architecture' : 'protocol';
}
