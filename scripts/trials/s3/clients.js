// Uses the JavaScript SDK with the keys that the arguments name.
const assert = require('node:assert/strict');
const { randomBytes } = require('node:crypto');
const fs = require('node:fs');
const { S3, paginateListObjectsV2 } = require('@aws-sdk/client-s3');
const { Upload } = require('@aws-sdk/lib-storage');

const client = new S3({ endpoint: new URL(process.env.AWS_ENDPOINT_URL).origin });
const Bucket = 'javascript';

async function expect(Key, bytes, Range) {
  const { Body } = await client.getObject({ Bucket, Key, Range });
  assert.ok(bytes.equals(await Body.transformToByteArray()), `${Key} has other bytes`);
}

async function main(names) {
  await client.createBucket({ Bucket });
  for (const Key of names) {
    await client.putObject({ Bucket, Key, Body: Key });
    await client.copyObject({ Bucket, Key: 'copy', CopySource: `${Bucket}/${encodeURIComponent(Key)}` });
    await expect('copy', Buffer.from(Key));
  }
  for (const size of [0, 100, 12_000_001]) {
    const bytes = randomBytes(size);
    fs.writeFileSync('stream', bytes);
    await client.putObject({ Bucket, Key: 'stream', Body: fs.createReadStream('stream') });
    await expect('stream', bytes);
    await new Upload({ client, params: { Bucket, Key: 'parts', Body: fs.createReadStream('stream') } }).done();
    await expect('parts', bytes);
    if (size) await expect('stream', bytes.subarray(-10), 'bytes=-10');
  }
  assert.equal((await client.headObject({ Bucket, Key: 'stream' })).ContentEncoding, undefined);
  await assert.rejects(client.getObject({ Bucket, Key: 'none' }), { name: 'NoSuchKey' });
  await assert.rejects(
    client.putObject({ Bucket, Key: 'stream', Body: fs.createReadStream('stream'), IfNoneMatch: '*' }),
    { name: 'PreconditionFailed' });
  const keys = [];
  for await (const page of paginateListObjectsV2({ client, pageSize: 3 }, { Bucket })) {
    keys.push(...page.Contents.map(object => object.Key));
  }
  assert.deepEqual(keys.sort(), [...names, 'copy', 'stream', 'parts'].sort());
  await client.deleteObjects({ Bucket, Delete: { Objects: keys.map(Key => ({ Key })) } });
  await client.deleteBucket({ Bucket });
  client.destroy();
  console.log('puts, copies, streams whole and in parts, ranges, errors, listing, bulk deletion');
}

main(process.argv.slice(2));
