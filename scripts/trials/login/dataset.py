"""Writes a partitioned table by S3 into a folder whose parents are not the user's, and reads it back."""

import pyarrow.csv
import pyarrow.dataset as ds
import pyarrow.fs

pyarrow.fs.initialize_s3()
s3 = pyarrow.fs.S3FileSystem(
    endpoint_override="https://10.0.0.1:17413",
    region="any",
    tls_ca_file_path="ann/.config/troupe/login/ca.pem",
)
where = "teams/red/ann/sales"
sales = pyarrow.csv.read_csv("sales.csv")
ds.write_dataset(sales, where, filesystem=s3, format="parquet", partitioning=["shop"], partitioning_flavor="hive")
print(ds.dataset(where, filesystem=s3, partitioning="hive").count_rows(), "rows")
