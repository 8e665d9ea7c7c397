import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import * as v from 'valibot';
import { onTestFinished } from 'vitest';

export const jobToken = 'secret-of-the-job';
export const personalToken = 'secret-of-a-user';
export const gitCredentials = btoa(`x-access-token:${jobToken}`);
export const bot = { id: 1, login: 'github-actions[bot]' };
export const person = { id: 2, login: 'contributor' };

const accounts = new Map([
  [`Bearer ${jobToken}`, bot],
  [`Bearer ${personalToken}`, person],
]);

type Answer = readonly [status: number, body: unknown, headers?: Record<string, string>];

/** A mock of GitHub Enterprise Server and GitLab on loopback, with a private repository and its request number 7. */
export class Host {
  url = '';
  targetBranch = 'main';
  /** The status of every write, if it is to fail. */
  rejectWith: number | undefined;
  /** For each of the next writes, whether it is applied before a gateway answers 502. */
  readonly outages: ('lost' | 'applied')[] = [];
  /** The answers to the next requests of the API. */
  readonly limits: Answer[] = [];
  readonly requestTimes: number[] = [];
  writes = 0;
  /** The host is also a proxy for itself. */
  tunnels = 0;
  readonly comments: { readonly author: typeof bot; body: string }[] = [];
  readonly #repository: string;

  constructor(repository: string) {
    this.#repository = repository;
  }

  async start(): Promise<void> {
    const server = createServer((request, response) => {
      void this.#answer(request)
        .catch((error: unknown): Answer => [500, String(error)])
        .then(([status, body, headers]) =>
          response.writeHead(status, headers).end(Buffer.isBuffer(body) ? body : JSON.stringify(body)),
        );
    });
    server.on('connect', (_request, socket) => {
      this.tunnels++;
      socket.write('HTTP/1.1 200 Connection established\r\n\r\n');
      server.emit('connection', socket);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    this.url = `http://127.0.0.1:${v.parse(v.object({ port: v.number() }), server.address()).port}`;
  }

  async #answer(request: IncomingMessage): Promise<Answer> {
    const url = new URL(request.url ?? '', this.url);
    const input = await text(request);
    // Two headers match no token. GitHub rejects them too.
    const authorization = request.headersDistinct['authorization']?.join() ?? '';
    if (url.pathname.startsWith('/shop/services/')) {
      if (authorization !== `Basic ${gitCredentials}`) return [401, {}];
      const isFirst = request.method === 'GET';
      const pack = this.#git(['upload-pack', '--stateless-rpc', ...(isFirst ? ['--advertise-refs'] : []), '.'], input);
      return [200, pack, { 'content-type': `application/x-git-upload-pack-${isFirst ? 'advertisement' : 'result'}` }];
    }
    this.requestTimes.push(Date.now());
    const limit = this.limits.shift();
    if (limit !== undefined) return limit;
    const author = accounts.get(authorization);
    if (author === undefined) return [401, {}];
    const route = `${request.method} ${url.pathname}`
      .replace('/api/v3/repos/shop/services', 'github')
      .replace('/api/v4/projects/3/merge_requests/7', 'gitlab');
    if (route === 'POST /api/graphql') return [200, { data: { viewer: { login: author.login } } }];
    if (route === 'GET /api/v4/user') return [200, author];
    const range = /^GET github\/compare\/(.+)/.exec(route)?.[1]?.split('...');
    if (range) return [200, { merge_base_commit: { sha: this.#findMergeBase(range) } }];
    if (route === 'GET gitlab') return [200, { target_branch: this.targetBranch }];
    if (route === 'GET /api/v4/projects/3/repository/merge_base')
      return [200, { id: this.#findMergeBase(url.searchParams.getAll('refs[]')) }];
    const method = /^(\w+) (?:github\/issues\/7\/comments|gitlab\/notes)$/.exec(route)?.[1];
    if (method === 'GET') return this.#list(url, route.includes('github') ? 'user' : 'author');
    const id = /^(?:PATCH github\/issues\/comments|PUT gitlab\/notes)\/(\d+)$/.exec(route)?.[1];
    const edited = this.comments[Number(id) - 1];
    if (method !== 'POST' && edited === undefined) return [404, {}];
    if (this.rejectWith !== undefined) return [this.rejectWith, {}];
    const { body } = v.parse(v.object({ body: v.string() }), JSON.parse(input));
    if (body.length > 65_536) return [422, {}];
    const outage = this.outages.shift();
    if (outage === 'lost') return [502, {}];
    this.writes++;
    if (edited) edited.body = body;
    else this.comments.push({ author, body });
    return outage === 'applied' ? [502, {}] : [edited ? 200 : 201, { body }];
  }

  #list(url: URL, authorField: string): Answer {
    const size = Math.min(Number(url.searchParams.get('per_page') ?? 20), 100);
    const page = Number(url.searchParams.get('page') ?? 1);
    const all = this.comments.map(({ author, body }, index) => ({ id: index + 1, body, [authorField]: author }));
    url.searchParams.set('page', String(page + 1));
    const headers = page * size < all.length ? { link: `<${url.href}>; rel="next"` } : {};
    return [200, all.slice((page - 1) * size, page * size), headers];
  }

  #findMergeBase(revisions: readonly string[]): string {
    return String(this.#git(['merge-base', ...revisions])).trim();
  }

  #git(args: readonly string[], input = ''): Buffer {
    const env = { PATH: process.env['PATH'], GIT_PROTOCOL: 'version=2' };
    return execFileSync('git', args, { cwd: this.#repository, env, input });
  }
}
