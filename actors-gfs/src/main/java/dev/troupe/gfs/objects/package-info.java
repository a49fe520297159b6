/**
 * Objects on GFS, for S3: a bucket is a folder, and an object is a plain file with metadata.
 *
 * <p>Reading order: {@code ObjectStore} has the calls, and {@code ObjectClient} makes requests of
 * them. The master judges those by {@code ObjectRules} and {@code JoinRules}. It lists by {@code
 * ListRules}, for which {@code KeyWalk} and {@code Utf8Order} bring its names into S3's order.
 */
package dev.troupe.gfs.objects;
