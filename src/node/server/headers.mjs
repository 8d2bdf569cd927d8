/**
 * Security headers for the app. The policy allows only its own files and is repeated in the built HTML for hosts that set no headers.
 * There is no `frame-ancestors` or `X-Frame-Options`, so that slides and course pages can embed the app.
 */
export const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "worker-src 'self'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "manifest-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "require-trusted-types-for 'script'",
  'trusted-types murmuration',
].join('; ');

export const headers = {
  // Workers take their policy from this header and need WebAssembly for programs. The page is also bound by
  // the copy of `policy` in its HTML, which does not allow that.
  'Content-Security-Policy': policy.replace("script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'"),
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Permissions-Policy': 'camera=(), geolocation=(), microphone=()',
};
