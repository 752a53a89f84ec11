import { createServer } from 'node:http';
import { once } from 'node:events';
import { json } from 'node:stream/consumers';
import { servePage, stopServers } from '../support/commands.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

/** Starts a stand-in for a one-member cluster that accepts the password `right`. */
async function startGateway() {
  const header = { cluster_id: '9', member_id: '1', revision: '1' };
  const server = createServer((request, response) => {
    response.setHeader('access-control-allow-origin', '*');
    response.setHeader('access-control-allow-headers', 'content-type, authorization');
    if (request.method !== 'POST') return void response.end();
    void json(request).then((body) => {
      const isWrong =
        request.url === '/v3/auth/authenticate' && !JSON.stringify(body).includes('"right"');
      const isAnonymous =
        request.url === '/v3/kv/range' && request.headers.authorization === undefined;
      const message = isAnonymous
        ? 'etcdserver: user name is empty'
        : 'etcdserver: authentication failed, invalid user ID or password';
      const isRejected = isWrong || isAnonymous;
      const members = [{ ID: '1', name: 'only' }];
      const answer = { header, version: '3.5.16', leader: '1', raftTerm: '2', members, token: 't' };
      response.statusCode = isRejected ? 400 : 200;
      response.end(JSON.stringify(isRejected ? { error: message, message, code: 3 } : answer));
    });
  });
  return listen(server);
}

async function listen(server: ReturnType<typeof createServer>) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  return {
    url: `http://127.0.0.1:${typeof address === 'object' ? address?.port : address}`,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

test('a wrong address or password keeps the form and its text @ci', async ({ page }) => {
  using gateway = await startGateway();
  using wrong = await listen(
    createServer((_, response) =>
      response
        .writeHead(200, { 'access-control-allow-origin': '*', 'access-control-allow-headers': '*' })
        .end('hello'),
    ),
  );
  await page.goto('./real.html');
  const form = page.getByRole('form');
  const endpoints = form.getByLabel('Endpoints');
  const password = form.getByLabel('Password');
  await endpoints.fill(wrong.url);
  await form.locator('summary').click();
  await form.getByRole('textbox', { name: 'User' }).fill('root');
  await password.fill('typo');
  await password.press('Enter');
  await expect(form.getByRole('alert')).toContainText(`${wrong.url} is not responding as etcd`);
  await expect(endpoints).toHaveValue(wrong.url);

  // One bad endpoint does not hide the rest of a cluster.
  await endpoints.fill(`${wrong.url},${gateway.url}`);
  await password.press('Enter');
  await expect(form.getByRole('alert')).toContainText('The user name or password is wrong.');
  await expect(password).toHaveValue('typo');

  await password.fill('right');
  await password.press('Enter');
  await expect(page.getByRole('status').first()).toHaveText('only is leader in term 2');
});

test('a cluster that demands a user is not called unreachable', async ({ page }) => {
  const message = 'etcdserver: user name is empty';
  using gateway = await listen(
    createServer(({ method }, response) =>
      response
        .writeHead(method === 'POST' ? 400 : 200, {
          'access-control-allow-origin': '*',
          'access-control-allow-headers': '*',
        })
        .end(JSON.stringify({ message, code: 3 })),
    ),
  );
  await page.goto('./real.html');
  await page.getByLabel('Endpoints').fill(gateway.url);
  await page.getByLabel('Endpoints').press('Enter');
  const alert = page.getByRole('form').getByRole('alert');
  await expect(alert).toContainText(gateway.url);
  await expect(alert).toContainText('This cluster requires a user.');
});

test('a cluster that needs a user only for its keys keeps the form @ci', async ({ page }) => {
  using gateway = await startGateway();
  await page.goto('./real.html');
  const form = page.getByRole('form');
  const connect = async (): Promise<void> => {
    await form.getByLabel('Endpoints').fill(gateway.url);
    await form.getByRole('button', { name: 'Connect' }).click();
    await expect(form.getByRole('alert')).toContainText('This cluster requires a user.');
  };
  const headline = page.getByRole('status').first();
  await connect();
  await form.getByRole('button', { name: 'Show only the status' }).click();
  await expect(headline).toHaveText('only is leader in term 2');

  await page.getByRole('link', { name: 'Change connection' }).click();
  await connect();
  await form.getByRole('textbox', { name: 'User' }).fill('root');
  await form.getByLabel('Password').fill('right');
  await form.getByLabel('Password').press('Enter');
  await expect(headline).toHaveText('only is leader in term 2');
});

test.afterAll(stopServers);

test('the form that etcd-playground serves also keeps a wrong address', async ({ page }) => {
  using wrong = await listen(createServer((_, response) => response.end('hello')));
  await page.goto(await servePage('--client-port', '0'));
  await page.getByRole('button', { name: 'New cluster' }).click();
  await page.getByRole('button', { name: 'Connect to a live cluster…' }).click();
  const form = page.getByRole('form', { name: 'Connect to a live cluster' });
  await form.getByLabel('Endpoints').fill(wrong.url);
  await form.getByRole('button', { name: 'Connect' }).click();
  await expect(form.getByRole('alert')).toContainText('The cluster’s status could not be read.');
  await expect(form.getByLabel('Endpoints')).toHaveValue(wrong.url);

  using gateway = await startGateway();
  await form.getByLabel('Endpoints').fill(gateway.url);
  await form.getByRole('button', { name: 'Connect' }).click();
  await expect(form.getByRole('alert')).toContainText('This cluster requires a user.');
});
